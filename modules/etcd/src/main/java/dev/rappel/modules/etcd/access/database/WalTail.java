package dev.rappel.modules.etcd.access.database;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The end of a member's write-ahead log. A write is acknowledged once a majority has logged it. The database follows
 * up to 100 ms later, and on a follower only if the leader has lived to announce the commit.
 *
 * @param end that of the last entry
 * @param lastWrite that of the last entry that can change keys; empty if the segments that were read have none
 * @param pending the entries with data that the database does not have yet, committed or not
 */
public record WalTail(LogPosition end, Optional<LogPosition> lastWrite, List<WalEntry> pending) {
    private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-([0-7][0-9a-f]{15})\\.wal");

    public WalTail {
        pending = List.copyOf(pending);
    }

    /**
     * Reads the log whether or not etcd is running. It ends at the first record that is torn or damaged.
     *
     * @param applied the index of the last entry that the database has
     */
    public static WalTail read(HostAccess host, String directory, long applied) throws Failure, InterruptedException {
        List<String> names = SafetyQuery.of(
                        "the WAL in " + directory, ScriptFactory.text(WalTail.class, "segments.sh"), directory)
                .lines(host);
        Reader reader = new Reader(applied);
        try {
            for (String segment : segmentsFrom(applied, names)) {
                reader.read(new HostFileStream(host, directory + "/" + segment));
            }
        } catch (IOException damaged) {
            HostFileStream.rethrowCause(damaged);
        }
        return reader.tail();
    }

    /** A segment is named after its first entry. */
    private static List<String> segmentsFrom(long index, List<String> names) {
        List<String> needed = new ArrayList<>();
        for (String name : names.stream().sorted().toList()) {
            Matcher segment = SEGMENT.matcher(name);
            if (!segment.matches()) {
                continue;
            }
            if (Long.parseLong(segment.group(1), 16) <= index) {
                needed.clear();
            }
            needed.add(name);
        }
        return needed;
    }

    /** Returns how many pending entries can change keys. */
    public long pendingWrites() {
        return pending.stream()
                .filter(entry -> entry.kind() == WalEntry.Kind.KEYS)
                .count();
    }

    /** Follows the records as a starting member does (server/storage/wal, ReadAll). */
    static final class Reader {
        private final long applied;
        private final NavigableMap<Long, WalEntry> unapplied = new TreeMap<>();
        private LogPosition lastApplied;
        private Optional<LogPosition> lastAppliedWrite = Optional.empty();

        Reader(long applied) {
            this.applied = applied;
            this.lastApplied = new LogPosition(0, applied);
        }

        void read(InputStream segment) throws IOException {
            PushbackInputStream frames = new PushbackInputStream(segment);
            WalChecksum checksum = new WalChecksum(0);
            // A finished segment is cut off after its last record.
            for (int next = frames.read(); next >= 0; next = frames.read()) {
                frames.unread(next);
                Optional<WalRecord> found = WalRecord.read(frames);
                if (found.isEmpty()) {
                    return;
                }
                WalRecord record = found.get();
                if (record.type() == WalRecord.CRC) {
                    checksum = new WalChecksum(record.crc());
                } else if (checksum.add(record.data()) != record.crc()) {
                    throw new IOException("a WAL record does not match its checksum");
                } else if (record.type() == WalRecord.ENTRY) {
                    add(WalEntry.parse(record.fields()));
                }
            }
        }

        private void add(WalEntry entry) {
            long index = entry.position().index();
            // A new leader overwrites the uncommitted entries of an earlier one.
            unapplied.tailMap(index, true).clear();
            if (index > applied) {
                unapplied.put(index, entry);
                return;
            }
            lastApplied = new LogPosition(entry.position().term(), applied);
            lastAppliedWrite = entry.kind() == WalEntry.Kind.KEYS
                    ? Optional.of(entry.position())
                    : lastAppliedWrite.filter(write -> write.index() < index);
        }

        WalTail tail() {
            LogPosition end = lastApplied;
            Optional<LogPosition> lastWrite = lastAppliedWrite;
            List<WalEntry> pending = new ArrayList<>();
            for (WalEntry entry : unapplied.values()) {
                if (entry.position().index() != end.index() + 1) {
                    break; // What follows a gap belongs to a database that the member was still receiving.
                }
                end = entry.position();
                if (entry.kind() == WalEntry.Kind.KEYS) {
                    lastWrite = Optional.of(end);
                }
                if (entry.kind() != WalEntry.Kind.NO_DATA) {
                    pending.add(entry);
                }
            }
            return new WalTail(end, lastWrite, pending);
        }
    }
}
