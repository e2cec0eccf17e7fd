package dev.rappel.modules.file.find;

import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.ModeFields;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A directory entry as printed by {@code find.sh}.
 *
 * @param attributes the values of the {@link Column}s
 * @param path relative to the searched directory; empty for that directory itself
 */
record FoundEntry(List<String> attributes, String user, String group, String path) {
    private enum Column {
        ACCESS,
        TYPE,
        TARGET_TYPE,
        MODE,
        UID,
        GID,
        SIZE,
        INODE,
        DEV,
        NLINK,
        ATIME,
        MTIME,
        CTIME
    }

    private static final List<Column> COLUMNS = List.of(Column.values());

    private String get(Column column) {
        return attributes.get(COLUMNS.indexOf(column));
    }

    /** Whether the entry has this type, given as a letter of {@code find -type}. */
    boolean is(String type) {
        return get(Column.TYPE).equals(type);
    }

    boolean leadsToDirectory() {
        return get(Column.TARGET_TYPE).equals("d");
    }

    boolean isDenied() {
        return get(Column.ACCESS).equals("denied");
    }

    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    String parent() {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    long size() {
        return Long.parseLong(get(Column.SIZE));
    }

    double time(FindArguments.Timestamp timestamp) {
        return Double.parseDouble(get(Column.valueOf(timestamp.name())));
    }

    /** Returns a number that renders as in Python, without the exponent that Java would use for a timestamp. */
    private static Value decimal(double number) {
        BigDecimal digits = BigDecimal.valueOf(number);
        return new Value.Decimal(
                number, digits.setScale(Math.max(1, digits.scale())).toPlainString());
    }

    Value.MapValue describe(String reportedPath, Optional<String> checksum) {
        int mode = Integer.parseInt(get(Column.MODE), 8);
        ResultBuilder result = new ResultBuilder()
                .put("path", reportedPath)
                .put("isreg", is("f"))
                .put("isdir", is("d"))
                .put("islnk", is("l"))
                .put("isblk", is("b"))
                .put("ischr", is("c"))
                .put("isfifo", is("p"))
                .put("issock", is("s"))
                .put("pw_name", user.equals(get(Column.UID)) ? "" : user)
                .put("gr_name", group.equals(get(Column.GID)) ? "" : group);
        for (Column column : List.of(Column.UID, Column.GID, Column.SIZE, Column.INODE, Column.DEV, Column.NLINK)) {
            result.put(column.name().toLowerCase(Locale.ROOT), Long.parseUnsignedLong(get(column)));
        }
        for (FindArguments.Timestamp timestamp : FindArguments.Timestamp.values()) {
            result.put(timestamp.name().toLowerCase(Locale.ROOT), decimal(time(timestamp)));
        }
        ModeFields.put(result, mode);
        checksum.ifPresent(sha1 -> result.put("checksum", sha1));
        return result.fields();
    }
}
