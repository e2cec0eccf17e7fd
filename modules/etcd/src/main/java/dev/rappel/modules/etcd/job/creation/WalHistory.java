package dev.rappel.modules.etcd.job.creation;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.database.HostFileStream;
import dev.rappel.modules.etcd.access.database.ProtoFields;
import dev.rappel.modules.etcd.access.database.WalRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What a member's WAL shows of its cluster's history. A write is acknowledged only once a majority has it in the WAL,
 * whereas the database lags behind.
 */
enum WalHistory {
    /** The member has not created a WAL yet. */
    NONE,
    /** It exited before it logged the initial members. With this WAL it can never form a cluster. */
    EMPTY,
    /** It has neither received an entry from a leader nor voted for a peer, so no quorum has relied on it. */
    NOT_JOINED,
    /** It has taken part in a cluster, but has logged only etcd's own bookkeeping. */
    UNWRITTEN,
    /** It has logged a write, or nothing proves that it has not. */
    USED;

    static final String FIRST_SEGMENT = "/0000000000000000-0000000000000000.wal";

    /** Only failed elections make an unused WAL outgrow the first size. */
    private static final List<Integer> READ_SIZES = List.of(16 << 10, 4 << 20);

    /** The fields of InternalRaftRequest for its ID, alarms, header, AuthStatus, UserList, cluster version and member attributes. */
    private static final Set<Integer> BOOKKEEPING_FIELDS = Set.of(1, 10, 100, 1013, 1106, 1300, 1301);

    boolean hasJoined() {
        return this == UNWRITTEN || this == USED;
    }

    static WalHistory read(HostAccess host, String firstSegment) throws Failure, InterruptedException {
        for (int size : READ_SIZES) {
            Optional<WalHistory> history = parse(HostFileStream.read(host, firstSegment, 0, size));
            if (history.isPresent()) {
                return history.get();
            }
        }
        return USED;
    }

    /**
     * Parses the start of the first segment.
     *
     * @return empty if the bytes end before the log does, or are damaged
     */
    static Optional<WalHistory> parse(byte[] head) {
        ByteArrayInputStream frames = new ByteArrayInputStream(head);
        WalHistory history = NONE;
        long memberId = 0;
        try {
            for (Optional<WalRecord> next = WalRecord.read(frames); next.isPresent(); next = WalRecord.read(frames)) {
                ProtoFields data = next.get().fields();
                int type = next.get().type();
                memberId = type == WalRecord.METADATA ? data.number(1) : memberId;
                history = Collections.max(List.of(history, ofRecord(type, data, memberId)));
                if (history == USED) {
                    return Optional.of(USED);
                }
            }
        } catch (IOException damaged) {
            return Optional.empty();
        }
        boolean endsHere =
                IntStream.range(head.length - frames.available(), head.length).allMatch(i -> head[i] == 0);
        return memberId != 0 && endsHere ? Optional.of(history) : Optional.empty();
    }

    private static WalHistory ofRecord(int type, ProtoFields data, long memberId) throws IOException {
        return switch (type) {
            case WalRecord.METADATA, WalRecord.CRC -> EMPTY;
            // A restored member's log starts at a later index.
            case WalRecord.SNAPSHOT -> data.number(1) == 0 ? EMPTY : USED;
            case WalRecord.HARD_STATE -> {
                long vote = data.number(2);
                yield vote == 0 || vote == memberId ? EMPTY : UNWRITTEN;
            }
            case WalRecord.ENTRY -> ofEntry(data);
            default -> USED;
        };
    }

    private static WalHistory ofEntry(ProtoFields entry) throws IOException {
        boolean changesMembership = entry.number(1) != 0;
        long term = entry.number(2);
        if (changesMembership) {
            return term == 1 ? NOT_JOINED : USED;
        }
        ProtoFields request = ProtoFields.parse(entry.bytes(4));
        // Before 3.6, etcd stores its bookkeeping through v2 requests. The keys of v2 clients are below /1.
        boolean isV2Bookkeeping = request.bytes(2).toStringUtf8().equals("PUT")
                && request.bytes(3).toStringUtf8().startsWith("/0/");
        return isV2Bookkeeping || BOOKKEEPING_FIELDS.containsAll(request.present()) ? UNWRITTEN : USED;
    }
}
