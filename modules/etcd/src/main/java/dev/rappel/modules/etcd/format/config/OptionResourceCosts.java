package dev.rappel.modules.etcd.format.config;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Describes the memory and disk cost of an option for a plan. */
public final class OptionResourceCosts {
    /** The quota that etcd uses when the option is 0 (server/storage/quota.go). */
    private static final long DEFAULT_QUOTA = 2L << 30;

    /**
     * The number of entries kept in memory for slow followers, in addition to those since the last
     * snapshot.
     */
    private static final long CATCH_UP_ENTRIES = 5000;

    private OptionResourceCosts() {}

    /**
     * Describes the cost of a value; empty if the option has no such cost or the value is invalid.
     *
     * @param other looks up the value of another option
     */
    static Optional<String> of(MinorVersion minor, String name, String value, UnaryOperator<String> other) {
        return switch (name) {
            case "snapshot-count" ->
                number(value)
                        .map(count -> !EtcdVersions.TRIMS_LOG_IN_MEMORY.includes(minor)
                                ? "up to %d log entries are retained in memory".formatted(count + CATCH_UP_ENTRIES)
                                : "a snapshot is written every %d log entries; memory use is unaffected"
                                        .formatted(count));
            case "quota-backend-bytes" ->
                quota(value)
                        .map(bytes -> "the database may use up to %s of disk, and needs as much memory to perform well"
                                .formatted(QuantityText.size(bytes)))
                        .or(() -> value.startsWith("-")
                                ? Optional.of("the database may fill the disk")
                                : Optional.empty());
            case "auto-compaction-retention" -> Optional.of(retention(value, other));
            default -> Optional.empty();
        };
    }

    private static String retention(String value, UnaryOperator<String> other) {
        if (value.matches("0[a-z]*")) {
            return "all revisions are retained until they are compacted manually";
        } else if (other.apply("auto-compaction-mode").equals("revision")) {
            return "the last " + value + " revisions are retained";
        }
        String time = value.matches("[0-9]+") ? value + "h" : value;
        return "revisions from the last " + time + " are retained";
    }

    /** Returns the limit in bytes for a {@code quota-backend-bytes} value; empty if unlimited. */
    public static Optional<Long> quota(String value) {
        return number(value).map(bytes -> bytes == 0 ? DEFAULT_QUOTA : bytes);
    }

    private static Optional<Long> number(String value) {
        return value.matches("[0-9]{1,18}") ? Optional.of(Long.valueOf(value)) : Optional.empty();
    }
}
