package dev.rappel.modules.etcd.access.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.etcd.jetcd.api.StatusResponse;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The status that a member reports.
 *
 * @param id the member ID
 * @param version the server version
 * @param leader the leader's member ID; 0 if there is none
 * @param raftApplied the index of the last applied log entry
 * @param revision the current revision
 * @param dbSize the database size in bytes, of which {@code dbInUse} are in use
 * @param errors etcd's error messages, such as alarms
 * @param storage the storage version; empty before 3.6 and until 3.6 has set it
 * @param downgrade the downgrade status; empty before 3.6, which does not report it
 */
public record MemberStatus(
        long id,
        long cluster,
        String version,
        long leader,
        long raftTerm,
        long raftIndex,
        long raftApplied,
        long revision,
        long dbSize,
        long dbInUse,
        boolean learner,
        List<String> errors,
        Optional<String> storage,
        Optional<Downgrade> downgrade) {

    /**
     * The cluster's downgrade status. {@code target} is a version such as 3.6, or empty if
     * disabled.
     */
    public record Downgrade(boolean enabled, String target) {}

    private static final int STORAGE_VERSION = 11;
    private static final int DOWNGRADE_INFO = 13;

    public MemberStatus {
        errors = List.copyOf(errors);
    }

    /** Returns a copy with the given downgrade status. */
    public MemberStatus with(Downgrade known) {
        return new MemberStatus(
                id,
                cluster,
                version,
                leader,
                raftTerm,
                raftIndex,
                raftApplied,
                revision,
                dbSize,
                dbInUse,
                learner,
                errors,
                storage,
                Optional.of(known));
    }

    public boolean isLeader() {
        return leader != 0 && leader == id;
    }

    /** Formats a member or cluster ID as etcd's tools do. */
    public static String hex(long id) {
        return Long.toHexString(id);
    }

    static MemberStatus of(StatusResponse answer) throws IOException {
        UnknownFieldSet newer = answer.getUnknownFields();
        Optional<String> storage = last(newer, STORAGE_VERSION)
                .map(ByteString::toStringUtf8)
                .filter(s -> !s.isEmpty() && !s.equals("unknown"));
        Optional<Downgrade> downgrade = Optional.empty();
        Optional<ByteString> info = last(newer, DOWNGRADE_INFO);
        if (info.isPresent()) {
            downgrade = Optional.of(downgrade(info.get()));
        }
        return new MemberStatus(
                answer.getHeader().getMemberId(),
                answer.getHeader().getClusterId(),
                answer.getVersion(),
                answer.getLeader(),
                answer.getRaftTerm(),
                answer.getRaftIndex(),
                answer.getRaftAppliedIndex(),
                answer.getHeader().getRevision(),
                answer.getDbSize(),
                answer.getDbSizeInUse(),
                answer.getIsLearner(),
                answer.getErrorsList(),
                storage,
                downgrade);
    }

    private static Optional<ByteString> last(UnknownFieldSet fields, int number) {
        List<ByteString> found = fields.getField(number).getLengthDelimitedList();
        return found.isEmpty() ? Optional.empty() : Optional.of(found.getLast());
    }

    /**
     * Decodes {@code DowngradeInfo}: enabled = 1, targetVersion = 2. Fields with default values are
     * absent.
     */
    private static Downgrade downgrade(ByteString bytes) throws IOException {
        CodedInputStream in = bytes.newCodedInput();
        boolean enabled = false;
        String target = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> enabled = in.readBool();
                case 2 -> target = in.readStringRequireUtf8();
                default -> in.skipField(tag);
            }
        }
        return new Downgrade(enabled, target);
    }
}
