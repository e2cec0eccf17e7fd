package dev.rappel.modules.etcd.rpc;

import com.google.protobuf.ByteString;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.net.HttpConnection;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.etcd.jetcd.api.StatusRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Calls to one member. Safe for many threads; a connection that ended is made anew with the next
 * call. Every method fails with a {@link Failure} that names the member, what it was asked and why
 * it did not do it.
 */
public final class EtcdClient implements AutoCloseable {
    /** The time limit of a call that does nothing but answer. */
    public static final Duration CALL = Duration.ofSeconds(5);

    /** The first answer needs a connection, which this machine may be slow to make when busy. */
    static final Duration FIRST = CALL.multipliedBy(3);

    /** A range end of one zero byte: all keys from the first one on. */
    private static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

    private final Endpoint endpoint;
    private final RpcFailureExplainer words;
    private final GrpcConnection line;
    private final HttpConnection http;
    private final boolean lent;

    private EtcdClient(
            Endpoint endpoint,
            RpcFailureExplainer words,
            GrpcConnection line,
            HttpConnection http,
            boolean lent) {
        this.endpoint = endpoint;
        this.words = words;
        this.line = line;
        this.http = http;
        this.lent = lent;
    }

    /**
     * Connects to the member of a host.
     *
     * @param user whom to be for etcd; needed only where authentication is on
     */
    public static EtcdClient open(
            HostAccess host, Endpoint endpoint, Optional<EtcdCredentials> user)
            throws Failure, InterruptedException {
        RpcFailureExplainer words = new RpcFailureExplainer(host.name(), endpoint);
        GrpcConnection line = GrpcConnection.open(host, endpoint, words, user);
        HttpConnection http =
                endpoint.web()
                        .map(web -> MemberHttpConnections.apart(host, web))
                        .orElseGet(
                                () -> MemberHttpConnections.beside(line.bridge(), words, endpoint));
        return new EtcdClient(endpoint, words, line, http, false);
    }

    /**
     * Whether a member answers there without TLS. One with a {@code host-whitelist} refuses a name
     * that is not on it (421), while a TLS listener of Go says 400 to plain HTTP (net/http, {@code
     * conn.serve}).
     */
    public static boolean isPlain(HostAccess host, String address, int port)
            throws InterruptedException {
        Endpoint endpoint =
                new Endpoint(address, port, address, Optional.empty(), Optional.empty());
        try (HttpConnection line = MemberHttpConnections.apart(host, endpoint)) {
            return line.status("/version", CALL) != 400;
        } catch (Failure other) {
            return false;
        }
    }

    /** The same connection for somebody else, who closes it without ending it. */
    public EtcdClient lent() {
        return new EtcdClient(endpoint, words, line, http, true);
    }

    /**
     * Whether it can be asked at once. One whose connection failed answers with that failure for a
     * growing while, even when the member is long back.
     */
    public boolean works() {
        return line.works();
    }

    /**
     * Whether it is still the connection that was made at first: then the process at its other end
     * is the same one, too.
     */
    public boolean stands() {
        return line.stands();
    }

    /** The token of its user; empty where authentication is off. */
    public Optional<Value.Secret> token() {
        return line.token();
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** A member that was away is tried again with the next call, not after a growing pause. */
    public void hurry() {
        line.hurry();
    }

    private <A> A ofKeys(String asked, Duration deadline, Function<KVGrpc.KVBlockingStub, A> work)
            throws Failure, InterruptedException {
        return line.ask(asked, KVGrpc::newBlockingStub, deadline, work);
    }

    private <A> A ofMember(
            String asked,
            Duration deadline,
            Function<MaintenanceGrpc.MaintenanceBlockingStub, A> work)
            throws Failure, InterruptedException {
        return line.ask(asked, MaintenanceGrpc::newBlockingStub, deadline, work);
    }

    private <A> A ofLeases(String asked, Function<LeaseGrpc.LeaseBlockingStub, A> work)
            throws Failure, InterruptedException {
        return line.ask(asked, LeaseGrpc::newBlockingStub, CALL, work);
    }

    public MemberStatus status() throws Failure, InterruptedException {
        return status(line.answered() ? CALL : FIRST);
    }

    public MemberStatus status(Duration deadline) throws Failure, InterruptedException {
        var answer =
                ofMember(
                        "tell its status",
                        deadline,
                        stub -> stub.status(StatusRequest.getDefaultInstance()));
        try {
            return MemberStatus.of(answer);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, words.member() + " did not tell its status")
                    .why("its answer cannot be read");
        }
    }

    /** The cluster's version, such as {@code 3.6.0}; {@code not_decided} at first. */
    public String clusterVersion() throws Failure, InterruptedException {
        String body = http.get("/version", CALL);
        return VersionResponseParser.cluster(body)
                .orElseThrow(() ->
                        Failure.of(
                                        Failure.Kind.FAILED,
                                        words.member() + " did not tell the cluster's version")
                                .why("its answer has none: " + body));
    }

    /** All that the member measures, in the text format of Prometheus. */
    public String metrics() throws Failure, InterruptedException {
        return http.get("/metrics", CALL);
    }

    /** The cluster's members, as the quorum knows them (since 3.5; before, as this one does). */
    public List<ListedMember> members() throws Failure, InterruptedException {
        return members(CALL);
    }

    /** The same within a time of one's own. */
    public List<ListedMember> members(Duration deadline) throws Failure, InterruptedException {
        MemberListRequest request =
                MemberListRequest.newBuilder()
                        .setUnknownFields(MissingJetcdCalls.linearizable())
                        .build();
        return line
                .ask(
                        "list the members",
                        ClusterGrpc::newBlockingStub,
                        deadline,
                        stub -> stub.memberList(request))
                .getMembersList()
                .stream()
                .map(m ->
                        new ListedMember(
                                m.getID(),
                                m.getName(),
                                m.getPeerURLsList(),
                                m.getClientURLsList(),
                                m.getIsLearner()))
                .toList();
    }

    /** Adds a member without a vote, which is still to be started. */
    public void addLearner(List<String> peerUrls) throws Failure, InterruptedException {
        MemberAddRequest request =
                MemberAddRequest.newBuilder().addAllPeerURLs(peerUrls).setIsLearner(true).build();
        var _ =
                ofCluster(
                        "add the member " + String.join(",", peerUrls),
                        stub -> stub.memberAdd(request));
    }

    /** Gives a learner a vote; refused until it has caught up. */
    public void promote(long learner) throws Failure, InterruptedException {
        MemberPromoteRequest request = MemberPromoteRequest.newBuilder().setID(learner).build();
        var _ = ofCluster("give the new member a vote", stub -> stub.memberPromote(request));
    }

    /** Removes a member from the cluster for good. */
    public void remove(long member) throws Failure, InterruptedException {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder().setID(member).build();
        var _ =
                ofCluster(
                        "remove the member " + MemberStatus.hex(member),
                        stub -> stub.memberRemove(request));
    }

    /** A change of members waits until the quorum has it. */
    private <A> A ofCluster(String asked, Function<ClusterGrpc.ClusterBlockingStub, A> work)
            throws Failure, InterruptedException {
        return line.ask(asked, ClusterGrpc::newBlockingStub, FIRST, work);
    }

    /** A read that only a member in touch with the quorum can answer; the data's revision. */
    public long linearizableRead(Duration deadline) throws Failure, InterruptedException {
        return read(deadline).revision();
    }

    /** The same, with all that its answer's header tells. */
    public RevisionAndTerm read(Duration deadline) throws Failure, InterruptedException {
        return read("answer a linearizable read", false, deadline);
    }

    /** A read of what the member itself has: all that a learner answers. */
    public RevisionAndTerm ownRead(Duration deadline) throws Failure, InterruptedException {
        return read("answer a read", true, deadline);
    }

    private RevisionAndTerm read(String asked, boolean own, Duration deadline)
            throws Failure, InterruptedException {
        RangeRequest request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("rappel"))
                        .setKeysOnly(true)
                        .setSerializable(own)
                        .build();
        ResponseHeader header = ofKeys(asked, deadline, stub -> stub.range(request).getHeader());
        return new RevisionAndTerm(header.getRevision(), header.getRaftTerm());
    }

    /** The number of keys, at the newest revision that the quorum knows. */
    public long countKeys() throws Failure, InterruptedException {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ALL).setRangeEnd(ALL).setCountOnly(true).build();
        return ofKeys("count its keys", CALL.multipliedBy(6), stub -> stub.range(request))
                .getCount();
    }

    /** Writes; the new revision. */
    public long put(String key, String value, Duration deadline)
            throws Failure, InterruptedException {
        PutRequest request =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value))
                        .build();
        return ofKeys("write the key " + key, deadline, stub -> stub.put(request))
                .getHeader()
                .getRevision();
    }

    /** Makes the log grow by two entries, and changes no key: a lease is taken and given back. */
    public void nudge() throws Failure, InterruptedException {
        LeaseGrantRequest minute = LeaseGrantRequest.newBuilder().setTTL(60).build();
        long lease = ofLeases("grant a lease", stub -> stub.leaseGrant(minute)).getID();
        LeaseRevokeRequest back = LeaseRevokeRequest.newBuilder().setID(lease).build();
        var _ = ofLeases("revoke a lease", stub -> stub.leaseRevoke(back));
    }

    /** The alarms of all members, as this one knows them. */
    public List<MemberAlarm> alarms() throws Failure, InterruptedException {
        AlarmRequest request =
                AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build();
        return ofMember("list the alarms", CALL, stub -> stub.alarm(request))
                .getAlarmsList()
                .stream()
                .map(MemberAlarm::of)
                .toList();
    }

    /** Ends an alarm. */
    public void disarm(MemberAlarm alarm) throws Failure, InterruptedException {
        AlarmRequest request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.member())
                        .setAlarm(AlarmType.valueOf(alarm.kind()))
                        .build();
        var _ = ofMember("end the alarm " + alarm.kind(), CALL, stub -> stub.alarm(request));
    }

    /** Whether this revision cannot be read any more. */
    public boolean isCompacted(long revision) throws Failure, InterruptedException {
        RangeRequest request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("rappel"))
                        .setRevision(revision)
                        .setKeysOnly(true)
                        .build();
        try {
            var _ = ofKeys("read the revision " + revision, CALL, stub -> stub.range(request));
            return false;
        } catch (Failure refused) {
            if (refused.is(EtcdError.COMPACTED)) {
                return true;
            }
            throw refused;
        }
    }

    /** Gives up all that is older than a revision, and waits until it is gone from the database. */
    public void compact(long revision, Duration deadline) throws Failure, InterruptedException {
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build();
        var _ = ofKeys("compact its history", deadline, stub -> stub.compact(request));
    }

    /** Writes the member's database anew, without what is unused; it answers nobody meanwhile. */
    public void defragment(Duration deadline) throws Failure, InterruptedException {
        var _ =
                ofMember(
                        "defragment its database",
                        deadline,
                        stub -> stub.defragment(DefragmentRequest.getDefaultInstance()));
    }

    /** A hash of the data up to a revision; reads all of it, so not for a busy leader. */
    public DataHash hash(long revision, Duration deadline) throws Failure, InterruptedException {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        HashKVResponse answer = ofMember("hash its data", deadline, stub -> stub.hashKV(request));
        return new DataHash(
                answer.getHeader().getMemberId(),
                answer.getHash(),
                answer.getCompactRevision(),
                answer.getHeader().getRevision());
    }

    /** Hands leadership over; only the leader can be asked. */
    public void moveLeader(long to) throws Failure, InterruptedException {
        MoveLeaderRequest request = MoveLeaderRequest.newBuilder().setTargetID(to).build();
        var _ =
                ofMember(
                        "hand leadership over to " + MemberStatus.hex(to),
                        CALL.multipliedBy(3),
                        stub -> stub.moveLeader(request));
    }

    /**
     * Asks for a downgrade to be validated, enabled or cancelled. The answer proves little (facts
     * of etcd: cancel always succeeds): whoever calls this looks at {@link MemberStatus#downgrade}
     * afterwards. A member of 3.5 does what ENABLE and CANCEL say, and never answers.
     *
     * @param target like {@code 3.6}
     */
    public void downgrade(DowngradeAction action, String target, Duration deadline)
            throws Failure, InterruptedException {
        String asked =
                switch (action) {
                    case VALIDATE -> "agree to a downgrade to " + target;
                    case ENABLE -> "enable the downgrade to " + target;
                    case CANCEL -> "cancel the downgrade";
                };
        var _ =
                line.ask(
                        asked,
                        MissingJetcdCalls.DOWNGRADE,
                        deadline,
                        MissingJetcdCalls.downgrade(action, target));
    }

    /**
     * Asks a member of 3.5 whether a downgrade is enabled. Writes nothing.
     *
     * @param below the minor below the cluster's version, like {@code 3.4}
     */
    public DowngradeStatus pendingDowngrade(String below) throws InterruptedException {
        try {
            downgrade(DowngradeAction.VALIDATE, below, CALL);
            return DowngradeStatus.OFF;
        } catch (Failure refused) {
            return DowngradeStatus.of(refused);
        }
    }

    /** Whether authentication is on, found out without a user's name where possible. */
    public AuthStatus account() throws InterruptedException {
        return new AuthProbe(line).answer();
    }

    /**
     * Streams a snapshot, the 32 bytes of its hash at the end included.
     *
     * @param deadline for all of it
     * @return the number of bytes written
     */
    public long snapshot(OutputStream to, Duration deadline)
            throws Failure, InterruptedException, IOException {
        Iterator<SnapshotResponse> parts =
                ofMember(
                        "begin a snapshot",
                        deadline,
                        stub -> stub.snapshot(SnapshotRequest.getDefaultInstance()));
        long size = 0;
        while (line.call("go on with the snapshot", parts::hasNext)) {
            ByteString blob = line.call("go on with the snapshot", parts::next).getBlob();
            blob.writeTo(to);
            size += blob.size();
        }
        return size;
    }

    @Override
    public void close() {
        if (!lent) {
            http.close();
            line.close();
        }
    }
}
