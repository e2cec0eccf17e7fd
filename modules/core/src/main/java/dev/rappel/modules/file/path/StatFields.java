package dev.rappel.modules.file.path;

import dev.rappel.engine.text.syntax.PythonRepr;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts the output of {@code stat.sh} to the result fields of {@code stat}, named as in Ansible. */
public final class StatFields {
    public static final String SCRIPT = ScriptFactory.text(StatFields.class, "stat.sh");

    public static final Value.MapValue MISSING =
            new ResultBuilder().put("exists", false).fields();

    private static final Map<String, Integer> TYPES = new TreeMap<>(
            Map.of("isfifo", 1, "ischr", 2, "isdir", 4, "isblk", 6, "isreg", 8, "islnk", 10, "issock", 12));
    private static final List<String> NUMBERS =
            List.of("uid", "gid", "size", "inode", "dev", "nlink", "blocks", "block_size");
    private static final List<String> TIMES = List.of("atime", "mtime", "ctime");

    /** What stat(1) prints for an ID without a name. */
    private static final String UNKNOWN = "UNKNOWN";

    private StatFields() {}

    /** Returns the modification time in whole seconds, for a path that exists. */
    public static long mtime(Map<String, String> output) {
        return new BigDecimal(status(output)[12])
                .setScale(0, RoundingMode.FLOOR)
                .longValue();
    }

    private static String[] status(Map<String, String> output) {
        return output.getOrDefault("status", "").split(" ", -1);
    }

    /** Returns the fields of an existing path, given the {@code name=value} lines of {@link #SCRIPT}. */
    public static ResultBuilder of(String path, Map<String, String> output) {
        String[] status = status(output);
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
            stat.put(access, output.containsKey(access));
        }
        for (String name : List.of("lnk_source", "lnk_target")) {
            if (output.containsKey(name)) {
                stat.put(name, new String(Base64.getDecoder().decode(output.get(name)), StandardCharsets.UTF_8));
            }
        }
        for (String name : List.of("pw_name", "gr_name", "checksum")) {
            String text = output.getOrDefault(name, UNKNOWN);
            if (!text.equals(UNKNOWN)) {
                stat.put(name, text);
            }
        }
        return stat;
    }

    /** Combines device numbers like makedev(3). */
    private static long device(long major, long minor) {
        return (minor & 0xff) | ((major & 0xfff) << 8) | ((minor & ~0xffL) << 12) | ((major & ~0xfffL) << 32);
    }
}
