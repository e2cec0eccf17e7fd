package dev.rappel.ansible.modules.setup;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fact {@code mounts}: the file systems on block devices and on servers. */
final class MountFacts {
    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private MountFacts() {}

    static Value of(HostReport host) {
        Map<String, String> uuids = HostReport.pairs(host.lines("uuids"), " ");
        Set<String> bindMounts = host.fileLines("/proc/self/mountinfo").stream()
                .map(HostReport::words)
                .filter(fields -> fields.size() > 4 && !fields.get(3).equals("/"))
                .map(fields -> unescape(fields.get(4)))
                .collect(Collectors.toSet());
        Map<String, String[]> sizes = new HashMap<>();
        host.lines("sizes").stream()
                .map(line -> line.split(" ", 7))
                .filter(fields -> fields.length == 7)
                .forEach(fields -> sizes.put(fields[6], fields));
        Map<String, Value> mounts = new LinkedHashMap<>();
        for (String line : host.fileLines("/proc/mounts")) {
            List<String> fields =
                    HostReport.words(line).stream().map(MountFacts::unescape).toList();
            if (fields.size() < 6
                    || !fields.get(0).matches("[/\\\\].*|.*:/.*")
                    || fields.get(2).equals("none")) {
                continue;
            }
            String path = fields.get(1);
            String uuid = uuids.getOrDefault(fields.get(0), "");
            ResultBuilder mount = new ResultBuilder()
                    .put("mount", path)
                    .put("device", fields.get(0))
                    .put("fstype", fields.get(2))
                    .put("options", fields.get(3) + (bindMounts.contains(path) ? ",bind" : ""))
                    .put("dump", Long.parseLong(fields.get(4)))
                    .put("passno", Long.parseLong(fields.get(5)))
                    .put("uuid", uuid.isEmpty() ? "N/A" : uuid);
            Optional.ofNullable(sizes.get(path)).ifPresent(size -> addSizes(mount, size));
            mounts.put(path, mount.fields());
        }
        return new Value.ListValue(List.copyOf(mounts.values()));
    }

    private static void addSizes(ResultBuilder mount, String[] statfs) {
        long[] numbers = Stream.of(statfs)
                .mapToLong(field -> HostReport.number(field).orElse(0L))
                .toArray();
        long fragmentSize = numbers[0];
        long blocks = numbers[2];
        long freeBlocks = numbers[3];
        long inodes = numbers[4];
        long freeInodes = numbers[5];
        mount.put("size_total", fragmentSize * blocks)
                .put("size_available", fragmentSize * freeBlocks)
                .put("block_size", numbers[1])
                .put("block_total", blocks)
                .put("block_available", freeBlocks)
                .put("block_used", blocks - freeBlocks)
                .put("inode_total", inodes)
                .put("inode_available", freeInodes)
                .put("inode_used", inodes - freeInodes);
    }

    private static String unescape(String field) {
        return OCTAL_ESCAPE
                .matcher(field)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
    }
}
