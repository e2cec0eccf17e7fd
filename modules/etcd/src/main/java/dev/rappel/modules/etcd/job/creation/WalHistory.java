package dev.rappel.modules.etcd.job.creation;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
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

    // The types of walpb.Record
    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int HARD_STATE = 3;
    private static final int CRC = 4;
    private static final int SNAPSHOT = 5;

    /** The fields of InternalRaftRequest for its ID, alarms, header, AuthStatus, UserList, cluster version and member attributes. */
    private static final Set<Integer> BOOKKEEPING_FIELDS = Set.of(1, 10, 100, 1013, 1106, 1300, 1301);

    boolean hasJoined() {
        return this == UNWRITTEN || this == USED;
    }

    static WalHistory read(HostAccess host, String firstSegment) throws Failure, InterruptedException {
        for (int size : READ_SIZES) {
            String head = SafetyQuery.of(
                            "the WAL " + firstSegment,
                            ScriptFactory.text(HostDatabase.class, "blocks.sh"),
                            firstSegment,
                            "0",
                            Integer.toString(size / 512))
                    .output(host);
            Optional<WalHistory> history = parse(Base64.getMimeDecoder().decode(head));
            if (history.isPresent()) {
                return history.get();
            }
        }
        return USED;
    }

    /**
     * Parses the start of the first segment. A frame is a little-endian length, whose top byte holds the padding, and a
     * record; the preallocated rest is zero (server/storage/wal).
     *
     * @return empty if the bytes end before the log does, or are damaged
     */
    static Optional<WalHistory> parse(byte[] head) {
        ByteBuffer frames = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        WalHistory history = NONE;
        long memberId = 0;
        try {
            for (long header = frames.getLong(); header != 0; header = frames.getLong()) {
                int length = (int) header;
                UnknownFieldSet record =
                        UnknownFieldSet.parseFrom(ByteString.copyFrom(frames.slice(frames.position(), length)));
                frames.position(frames.position() + length + (int) (header >>> 56 & 7));
                UnknownFieldSet data = UnknownFieldSet.parseFrom(bytes(record, 3));
                int type = (int) number(record, 1);
                memberId = type == METADATA ? number(data, 1) : memberId;
                history = Collections.max(List.of(history, ofRecord(type, data, memberId)));
                if (history == USED) {
                    return Optional.of(USED);
                }
            }
        } catch (IOException | BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return Optional.empty();
        }
        boolean endsHere = IntStream.range(frames.position(), head.length).allMatch(i -> head[i] == 0);
        return memberId != 0 && endsHere ? Optional.of(history) : Optional.empty();
    }

    private static WalHistory ofRecord(int type, UnknownFieldSet data, long memberId) throws IOException {
        return switch (type) {
            case METADATA, CRC -> EMPTY;
            // A restored member's log starts at a later index.
            case SNAPSHOT -> number(data, 1) == 0 ? EMPTY : USED;
            case HARD_STATE -> {
                long vote = number(data, 2);
                yield vote == 0 || vote == memberId ? EMPTY : UNWRITTEN;
            }
            case ENTRY -> ofEntry(data);
            default -> USED;
        };
    }

    private static WalHistory ofEntry(UnknownFieldSet entry) throws IOException {
        boolean changesMembership = number(entry, 1) != 0;
        long term = number(entry, 2);
        if (changesMembership) {
            return term == 1 ? NOT_JOINED : USED;
        }
        UnknownFieldSet request = UnknownFieldSet.parseFrom(bytes(entry, 4));
        // Before 3.6, etcd stores its bookkeeping through v2 requests. The keys of v2 clients are below /1.
        boolean isV2Bookkeeping = bytes(request, 2).toStringUtf8().equals("PUT")
                && bytes(request, 3).toStringUtf8().startsWith("/0/");
        return isV2Bookkeeping || BOOKKEEPING_FIELDS.containsAll(request.asMap().keySet()) ? UNWRITTEN : USED;
    }

    private static long number(UnknownFieldSet message, int field) {
        return message.getField(field).getVarintList().stream().findFirst().orElse(0L);
    }

    private static ByteString bytes(UnknownFieldSet message, int field) {
        return ByteString.copyFrom(message.getField(field).getLengthDelimitedList());
    }
}
