package dev.rappel.lab.host;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The metadata of every file on a host's root file system. File content is not recorded, because any change to
 * content or permissions updates the ctime, which cannot be set explicitly.
 */
record FileMetadataSnapshot(Map<String, Entry> entries) {

    /** Paths that change on their own or are managed by Docker. */
    private static final Pattern VOLATILE =
            Pattern.compile("/var/log/(journal(/.*)?|wtmp|btmp|lastlog|faillog)|/var/tmp/systemd-private-.*"
                    + "|/var/lib/systemd/(random-seed|timers/.*|linger)"
                    + "|/etc/(hosts|hostname|resolv\\.conf|mtab|\\.pwd\\.lock)|/\\.dockerenv");

    /**
     * The metadata of one file.
     *
     * @param type the file type as printed by find, such as f, d or l
     * @param owner the numeric user and group
     * @param modified the mtime, in whole seconds
     * @param changed the ctime
     * @param target the symlink target, or empty
     */
    record Entry(String type, String mode, String owner, String size, String modified, String changed, String target) {

        /**
         * Whether the entries are equivalent. Directories are compared by mode and owner only,
         * since their contents have their own entries.
         */
        boolean isEquivalentTo(Entry other) {
            boolean samePermissions = type.equals(other.type) && mode.equals(other.mode) && owner.equals(other.owner);
            return samePermissions
                    && (type.equals("d")
                            || (size.equals(other.size)
                                    && modified.equals(other.modified)
                                    && target.equals(other.target)));
        }

        boolean untouchedSince(Entry earlier) {
            return isEquivalentTo(earlier) && (type.equals("d") || changed.equals(earlier.changed));
        }
    }

    /**
     * The paths that differ between two snapshots.
     *
     * @param added paths only in the later snapshot
     * @param changed paths in both that were modified
     * @param removed paths only in the earlier snapshot
     */
    record Difference(List<String> added, List<String> changed, List<String> removed) {
        boolean none() {
            return added.isEmpty() && changed.isEmpty() && removed.isEmpty();
        }

        @Override
        public String toString() {
            return "added %s, changed %s, removed %s".formatted(added, changed, removed);
        }
    }

    /**
     * Parses the output of {@code find -printf '%y %m %U %G %s %T@ %C@ %p\t%l\0'}.
     *
     * @throws IllegalArgumentException if the listing is malformed
     */
    static FileMetadataSnapshot parse(String listing) {
        Map<String, Entry> entries = new TreeMap<>();
        for (String item : listing.split("\0", -1)) {
            if (item.isBlank()) {
                continue;
            }
            String[] fields = item.split(" ", 8);
            if (fields.length < 8) {
                throw new IllegalArgumentException("unexpected find output: " + item);
            }
            int tab = fields[7].lastIndexOf('\t');
            String path = fields[7].substring(0, tab);
            if (!VOLATILE.matcher(path).matches()) {
                entries.put(
                        path,
                        new Entry(
                                fields[0],
                                fields[1],
                                fields[2] + ":" + fields[3],
                                fields[4],
                                fields[5].replaceFirst("\\..*", ""),
                                fields[6],
                                fields[7].substring(tab + 1)));
            }
        }
        return new FileMetadataSnapshot(entries);
    }

    /**
     * Returns the files touched since an earlier snapshot of the same host, even if they were
     * restored.
     */
    Difference since(FileMetadataSnapshot earlier) {
        return compare(earlier, path -> get(path).untouchedSince(earlier.get(path)));
    }

    /** Returns the files that differ from an earlier snapshot, ignoring ctime. */
    Difference differencesFrom(FileMetadataSnapshot earlier) {
        return compare(earlier, path -> get(path).isEquivalentTo(earlier.get(path)));
    }

    private Entry get(String path) {
        return Objects.requireNonNull(entries.get(path), path);
    }

    private Difference compare(FileMetadataSnapshot earlier, Predicate<String> same) {
        List<String> added = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        for (String path : entries.keySet()) {
            if (!earlier.entries.containsKey(path)) {
                // An added directory implies its contents.
                if (added.isEmpty() || !path.startsWith(added.getLast() + "/")) {
                    added.add(path);
                }
            } else if (!same.test(path)) {
                changed.add(path);
            }
        }
        List<String> removed = earlier.entries.keySet().stream()
                .filter(p -> !entries.containsKey(p))
                .toList();
        return new Difference(added, changed, removed);
    }
}
