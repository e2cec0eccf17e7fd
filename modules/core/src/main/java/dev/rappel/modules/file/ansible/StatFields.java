package dev.rappel.modules.file.ansible;

import dev.rappel.engine.text.syntax.PythonRepr;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.ModeFields;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the output of {@code stat.sh} to the fields of Ansible's {@code stat}. */
final class StatFields {
    static final Value.MapValue MISSING =
            new ResultBuilder().put("exists", false).fields();

    private static final Map<String, Integer> TYPES = new TreeMap<>(
            Map.of("isfifo", 1, "ischr", 2, "isdir", 4, "isblk", 6, "isreg", 8, "islnk", 10, "issock", 12));
    private static final List<String> NUMBERS =
            List.of("uid", "gid", "size", "inode", "dev", "nlink", "blocks", "block_size");
    private static final List<String> TIMES = List.of("atime", "mtime", "ctime");

    /** Ansible's names for the letters of chattr(1). */
    private static final Map<Character, String> ATTRIBUTES = Stream.of(
                    "A noatime",
                    "a append",
                    "c compressed",
                    "C nocow",
                    "d nodump",
                    "D dirsync",
                    "e extents",
                    "E encrypted",
                    "h blocksize",
                    "i immutable",
                    "I indexed",
                    "j journalled",
                    "N inline",
                    "s zero",
                    "S synchronous",
                    "t notail",
                    "T blockroot",
                    "u undelete",
                    "X compressedraw",
                    "Z compresseddirty")
            .collect(Collectors.toUnmodifiableMap(entry -> entry.charAt(0), entry -> entry.substring(2)));

    private StatFields() {}

    static Value.MapValue of(String path, PathSnapshot output, AnsibleStatArguments args) {
        if (output.value("status").isEmpty()) {
            return MISSING;
        }
        String[] status = output.value("status").get().split(" ", -1);
        int mode = Integer.parseInt(status[0], 16);
        ResultBuilder stat = new ResultBuilder().put("exists", true).put("path", path);
        ModeFields.put(stat, mode & 07777);
        TYPES.forEach((name, type) -> stat.put(name, mode >> 12 == type));
        for (int i = 0; i < NUMBERS.size(); i++) {
            stat.put(NUMBERS.get(i), Long.parseUnsignedLong(status[1 + i]));
        }
        stat.put("device_type", device(Long.parseLong(status[9], 16), Long.parseLong(status[10], 16)));
        for (int i = 0; i < TIMES.size(); i++) {
            double seconds = Double.parseDouble(status[11 + i]);
            stat.put(TIMES.get(i), new Value.Decimal(seconds, PythonRepr.of(seconds)));
        }
        for (String access : List.of("readable", "writeable", "executable")) {
            stat.put(access, output.value(access).isPresent());
        }
        for (String name : List.of("lnk_source", "lnk_target")) {
            output.value(name)
                    .ifPresent(text ->
                            stat.put(name, new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8)));
        }
        output.value("user").filter(name -> !name.equals("UNKNOWN")).ifPresent(name -> stat.put("pw_name", name));
        output.value("group").filter(name -> !name.equals("UNKNOWN")).ifPresent(name -> stat.put("gr_name", name));
        output.value("checksum").ifPresent(checksum -> stat.put("checksum", checksum));
        if (args.getMime()) {
            String[] mime = output.value("mime").orElse("").split("; charset=", -1);
            stat.put("mimetype", mime.length == 2 ? mime[0] : "unknown")
                    .put("charset", mime.length == 2 ? mime[1] : "unknown");
        }
        if (args.getAttributes()) {
            String[] lsattr = output.value("lsattr").orElse("").strip().split("\\s+", -1);
            String flags = lsattr.length < 2 ? "" : lsattr[1].replace("-", "");
            stat.put("version", lsattr.length < 2 ? new Value.Nothing() : new Value.Text(lsattr[0]))
                    .put("attr_flags", flags)
                    .put(
                            "attributes",
                            flags.chars()
                                    .mapToObj(flag -> ATTRIBUTES.getOrDefault((char) flag, ""))
                                    .filter(name -> !name.isEmpty())
                                    .toList());
        }
        return stat.fields();
    }

    /** Combines device numbers like makedev(3). */
    private static long device(long major, long minor) {
        return (minor & 0xff) | ((major & 0xfff) << 8) | ((minor & ~0xffL) << 12) | ((major & ~0xfffL) << 32);
    }
}
