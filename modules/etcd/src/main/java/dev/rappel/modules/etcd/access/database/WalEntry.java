package dev.rappel.modules.etcd.access.database;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An entry of the raft log.
 *
 * @param request an {@code InternalRaftRequest} (api/etcdserverpb/raft_internal.proto); empty for an entry that does not
 *     concern the data
 */
public record WalEntry(LogPosition position, Kind kind, ByteString request) {
    /** What an entry can change. */
    public enum Kind {
        KEYS,
        /** Leases, users, alarms or the compacted revision, on which the outcome of a later entry may depend. */
        OTHER_DATA,
        /** Nothing, or only the members and the version of this cluster. */
        NO_DATA
    }

    private static final int HEADER = 100;
    private static final int PUT = 4;
    private static final int DELETE_RANGE = 5;
    private static final int TXN = 6;

    private static final Set<Integer> OTHER_DATA_FIELDS =
            Set.of(7, 8, 9, 10, 11, 1000, 1011, 1100, 1101, 1103, 1104, 1105, 1200, 1201, 1203, 1204);

    /** Parses a {@code raftpb.Entry}. */
    static WalEntry parse(ProtoFields entry) throws IOException {
        boolean changesMembership = entry.number(1) != 0;
        Kind kind = changesMembership ? Kind.NO_DATA : kindOf(ProtoFields.parse(entry.bytes(4)));
        return new WalEntry(
                new LogPosition(entry.number(2), entry.number(3)),
                kind,
                kind == Kind.NO_DATA ? ByteString.EMPTY : entry.bytes(4));
    }

    private static Kind kindOf(ProtoFields request) throws IOException {
        Set<Integer> fields = request.present();
        if (!fields.contains(HEADER)) {
            return Kind.NO_DATA; // a request of the v2 API, whose fields have other meanings
        }
        if (fields.contains(PUT) || fields.contains(DELETE_RANGE) || writes(TxnRequest.parseFrom(request.bytes(TXN)))) {
            return Kind.KEYS;
        }
        return Collections.disjoint(fields, OTHER_DATA_FIELDS) ? Kind.NO_DATA : Kind.OTHER_DATA;
    }

    private static boolean writes(TxnRequest txn) {
        return Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                .anyMatch(WalEntry::writes);
    }

    private static boolean writes(RequestOp operation) {
        return operation.hasRequestTxn() ? writes(operation.getRequestTxn()) : !operation.hasRequestRange();
    }

    /** Keeps keys and passwords out of logs. */
    @Override
    public String toString() {
        return kind + " at " + position;
    }
}
