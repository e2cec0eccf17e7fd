package dev.rappel.modules.file.ansible;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A directory's default ACL, which replaces the umask for entries that are created in it or below it (acl(5)).
 *
 * @param allowed the permission bits that a new entry can have; empty if the ACL cannot be read
 */
public record DefaultAcl(OptionalInt allowed) {
    private static final String PREFIX = "default_acl ";

    /** Parses the output of default-acl.sh; empty if the directory has no default ACL. */
    public static Optional<DefaultAcl> find(String output) {
        return output.lines()
                .filter(line -> line.startsWith(PREFIX))
                .findFirst()
                .map(line -> parse(line.substring(PREFIX.length())));
    }

    private static DefaultAcl parse(String text) {
        Map<String, Integer> entries = new HashMap<>();
        for (String entry : text.split(",", -1)) {
            String[] fields = entry.split(":", -1);
            if (fields.length == 3 && fields[1].isEmpty() && fields[2].matches("[r-][w-][x-]")) {
                entries.put(
                        fields[0],
                        Integer.parseInt(fields[2].replaceAll("[rwx]", "1").replace('-', '0'), 2));
            }
        }
        Integer user = entries.get("user");
        Integer group = entries.containsKey("mask") ? entries.get("mask") : entries.get("group");
        Integer other = entries.get("other");
        return new DefaultAcl(
                user == null || group == null || other == null
                        ? OptionalInt.empty()
                        : OptionalInt.of((user << 6) | (group << 3) | other));
    }
}
