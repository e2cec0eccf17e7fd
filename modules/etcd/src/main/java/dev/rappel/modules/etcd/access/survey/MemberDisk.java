package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A file system that holds a running member's database or WAL.
 *
 * @param path the member's directory on it
 * @param freeBytes what an unprivileged process can still write
 * @param freeInodes empty if the file system has no such limit
 */
public record MemberDisk(String path, long freeBytes, long sizeBytes, OptionalLong freeInodes) {
    /** A member that cannot preallocate its next WAL segment of 64 MB exits. */
    private static final long WAL_RESERVE_BYTES = 128L << 20;

    /** A tenth of a large disk is more than etcd can soon use. */
    private static final long MAX_MARGIN_BYTES = 2L << 30;

    private static final int MARGIN_DIVISOR = 10;
    private static final long MIN_FREE_INODES = 100;
    private static final Pattern LINE = Pattern.compile("(?m)^(\\d{1,18}) (\\d{1,18}) (\\d{1,9}) (\\d+) (\\d+) (/.*)$");

    /** Not df, which resolves a path through {@code /proc/PID/root} to the host's file system. */
    private static final String SCRIPT = "stat -f -c '%a %b %S %d %c %n' -- \"$@\"";

    /** Returns the file systems of the data directory and of a separate WAL directory, as far as they can be read. */
    public static List<MemberDisk> of(Etcd etcd) throws InterruptedException {
        try {
            RunningMemberOptions running = MemberConnector.running(etcd);
            String[] directories = Stream.concat(Stream.of(running.dataDir()), running.path("wal-dir").stream())
                    .toArray(String[]::new);
            return parse(BestEffortQuery.output(etcd.host(), ScriptFactory.reading(SCRIPT, directories)));
        } catch (Failure unknown) {
            return List.of();
        }
    }

    static List<MemberDisk> parse(String output) {
        return LINE.matcher(output)
                .results()
                .map(line -> {
                    long block = Long.parseLong(line.group(3));
                    BigInteger inodes = new BigInteger(line.group(4));
                    return new MemberDisk(
                            line.group(6),
                            Long.parseLong(line.group(1)) * block,
                            Long.parseLong(line.group(2)) * block,
                            line.group(5).equals("0") || inodes.bitLength() >= Long.SIZE
                                    ? OptionalLong.empty()
                                    : OptionalLong.of(inodes.longValue()));
                })
                // Some FUSE file systems report no size.
                .filter(disk -> disk.sizeBytes() > 0)
                .toList();
    }

    /** @param dbBytes the size of the database, of which a defragmentation or a leader's snapshot writes a copy */
    public boolean isNearlyFull(long dbBytes) {
        return lacksInodes()
                || freeBytes
                        < Math.max(dbBytes + WAL_RESERVE_BYTES, Math.min(sizeBytes / MARGIN_DIVISOR, MAX_MARGIN_BYTES));
    }

    private boolean lacksInodes() {
        return freeInodes.orElse(MIN_FREE_INODES) < MIN_FREE_INODES;
    }

    public String describe() {
        return (lacksInodes()
                        ? QuantityText.count(freeInodes.orElseThrow(), "inode")
                        : QuantityText.size(freeBytes) + " of " + QuantityText.size(sizeBytes))
                + " free at " + path;
    }
}
