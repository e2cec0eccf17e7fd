package dev.rappel.modules.etcd.access.rpc;

import com.google.protobuf.ByteString;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.net.HttpConnection;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A thread-safe client for one member. It reconnects on the next call after losing the connection.
 * Methods throw a {@link Failure} that names the member, the request and the cause.
 */
public final class EtcdClient implements AutoCloseable {
    /** The timeout for lightweight calls. */
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The timeout for the first call, which includes connecting and can be slow on a busy machine.
     */
    static final Duration FIRST_CALL_TIMEOUT = CALL_TIMEOUT.multipliedBy(3);

    /** A single zero byte, which as key and range end selects all keys. */
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[] {0});

    private final Endpoint endpoint;
    private final RpcFailureExplainer explainer;
    private final GrpcConnection connection;
    private final HttpConnection http;
    private final boolean borrowed;

    private EtcdClient(
            Endpoint endpoint,
            RpcFailureExplainer explainer,
            GrpcConnection connection,
            HttpConnection http,
            boolean borrowed) {
        this.endpoint = endpoint;
        this.explainer = explainer;
        this.connection = connection;
        this.http = http;
        this.borrowed = borrowed;
    }

    /**
     * Connects to the member on a host.
     *
     * @param login required only if authentication is enabled
     */
    public static EtcdClient open(HostAccess host, Endpoint endpoint, Optional<Login> login)
            throws Failure, InterruptedException {
        RpcFailureExplainer explainer = new RpcFailureExplainer(host.name(), endpoint);
        GrpcConnection connection = GrpcConnection.open(host, endpoint, explainer, login);
        HttpConnection http = endpoint.web()
                .map(web -> MemberHttpConnections.separate(host, web))
                .orElseGet(() -> MemberHttpConnections.shared(connection.bridge(), explainer, endpoint));
        return new EtcdClient(endpoint, explainer, connection, http, false);
    }

    /**
     * Whether a member at this address speaks plain HTTP. A Go TLS listener answers plain HTTP with
     * 400 (net/http, {@code conn.serve}); any other status means plaintext, including the 421 of a
     * {@code host-whitelist}.
     */
    public static boolean isPlain(HostAccess host, String address, int port) throws InterruptedException {
        Endpoint endpoint = new Endpoint(address, port, address, Optional.empty(), Optional.empty());
        try (HttpConnection connection = MemberHttpConnections.separate(host, endpoint)) {
            return connection.status("/version", CALL_TIMEOUT) != 400;
        } catch (Failure other) {
            return false;
        }
    }

    /** Returns a view whose {@code close()} does nothing. */
    public EtcdClient borrow() {
        return new EtcdClient(endpoint, explainer, connection, http, true);
    }

    /**
     * Whether the connection is usable now. After a failure, gRPC fails calls during an increasing
     * backoff, even if the member has recovered.
     */
    public boolean isReady() {
        return connection.isReady();
    }

    /**
     * Whether the original connection is still open, which implies that the member has not
     * restarted.
     */
    public boolean isOriginalConnection() {
        return connection.isOriginalConnection();
    }

    /** Waits until the connection is established or has failed, which the next call then reports. */
    public void awaitConnection() throws InterruptedException {
        connection.awaitConnection(FIRST_CALL_TIMEOUT);
    }

    /** Returns the auth token; empty if authentication is disabled. */
    public Optional<Value.Secret> token() {
        return connection.token();
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /** Resets the reconnect backoff, so that the next call tries to connect immediately. */
    public void resetBackoff() {
        connection.resetBackoff();
    }

    /** Makes later calls fail at once if the connection cannot be established, instead of outlasting their deadline. */
    public void disableRetries() {
        connection.disableRetries();
    }

    private <A> A callKv(String asked, Duration deadline, Function<KVGrpc.KVBlockingStub, A> work)
            throws Failure, InterruptedException {
        return connection.invoke(asked, KVGrpc::newBlockingStub, deadline, work);
    }

    private <A> A callMaintenance(
            String asked, Duration deadline, Function<MaintenanceGrpc.MaintenanceBlockingStub, A> work)
            throws Failure, InterruptedException {
        return connection.invoke(asked, MaintenanceGrpc::newBlockingStub, deadline, work);
    }

    public MemberStatus status() throws Failure, InterruptedException {
        return status(connection.answered() ? CALL_TIMEOUT : FIRST_CALL_TIMEOUT);
    }

    public MemberStatus status(Duration deadline) throws Failure, InterruptedException {
        var answer =
                callMaintenance("report its status", deadline, stub -> stub.status(StatusRequest.getDefaultInstance()));
        try {
            return MemberStatus.of(answer);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, explainer.member() + " did not report its status")
                    .why("malformed response");
        }
    }

    /**
     * Returns the cluster version, such as {@code 3.6.0}, or {@code not_decided} on a new cluster.
     */
    public String clusterVersion() throws Failure, InterruptedException {
        String body = http.get("/version", CALL_TIMEOUT);
        return VersionResponseParser.cluster(body)
                .orElseThrow(() -> Failure.of(
                                Failure.Kind.FAILED, explainer.member() + " did not report the cluster version")
                        .why("unexpected response: " + body));
    }

    /** Returns the member's metrics in the Prometheus text format. */
    public String metrics() throws Failure, InterruptedException {
        return http.get("/metrics", CALL_TIMEOUT);
    }

    /**
     * Lists the cluster's members. Since etcd 3.5 the result is linearizable. Earlier versions return the member's
     * local view.
     */
    public List<ListedMember> members() throws Failure, InterruptedException {
        return members(CALL_TIMEOUT);
    }

    /** Like {@link #members()}, with a custom timeout. */
    public List<ListedMember> members(Duration deadline) throws Failure, InterruptedException {
        MemberListRequest request = MemberListRequest.newBuilder()
                .setUnknownFields(MissingJetcdCalls.linearizable())
                .build();
        return connection
                .invoke("list the members", ClusterGrpc::newBlockingStub, deadline, stub -> stub.memberList(request))
                .getMembersList()
                .stream()
                .map(m -> new ListedMember(
                        m.getID(), m.getName(), m.getPeerURLsList(), m.getClientURLsList(), m.getIsLearner()))
                .toList();
    }

    /** Adds a learner, which must then be started. */
    public void addLearner(List<String> peerUrls) throws Failure, InterruptedException {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(peerUrls)
                .setIsLearner(true)
                .build();
        var _ = callCluster("add the member " + String.join(",", peerUrls), stub -> stub.memberAdd(request));
    }

    /** Promotes a learner to a voter. Fails until the learner has caught up. */
    public void promote(long learner) throws Failure, InterruptedException {
        MemberPromoteRequest request =
                MemberPromoteRequest.newBuilder().setID(learner).build();
        var _ = callCluster("promote the learner", stub -> stub.memberPromote(request));
    }

    /** Replaces a member's peer URLs in the member list. etcd does not check that they lead anywhere. */
    public void updatePeerUrls(long member, List<String> peerUrls) throws Failure, InterruptedException {
        MemberUpdateRequest request = MemberUpdateRequest.newBuilder()
                .setID(member)
                .addAllPeerURLs(peerUrls)
                .build();
        var _ = callCluster("update the member " + MemberStatus.hex(member), stub -> stub.memberUpdate(request));
    }

    /** Removes a member from the cluster permanently. */
    public void remove(long member) throws Failure, InterruptedException {
        MemberRemoveRequest request =
                MemberRemoveRequest.newBuilder().setID(member).build();
        var _ = callCluster("remove the member " + MemberStatus.hex(member), stub -> stub.memberRemove(request));
    }

    /** Makes a membership call. It uses the longer timeout because the change must be committed by a quorum. */
    private <A> A callCluster(String asked, Function<ClusterGrpc.ClusterBlockingStub, A> work)
            throws Failure, InterruptedException {
        return connection.invoke(asked, ClusterGrpc::newBlockingStub, FIRST_CALL_TIMEOUT, work);
    }

    /** Performs a linearizable read, which requires a quorum, and returns the current revision. */
    public long linearizableRead(Duration deadline) throws Failure, InterruptedException {
        return read(deadline).revision();
    }

    /** Performs a linearizable read and returns the revision and Raft term. */
    public RevisionAndTerm read(Duration deadline) throws Failure, InterruptedException {
        return read("answer a linearizable read", false, deadline);
    }

    /** Performs a serializable (local) read, the only kind that a learner serves. */
    public RevisionAndTerm serializableRead(Duration deadline) throws Failure, InterruptedException {
        return read("answer a read", true, deadline);
    }

    private RevisionAndTerm read(String asked, boolean serializable, Duration deadline)
            throws Failure, InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("rappel"))
                .setKeysOnly(true)
                .setSerializable(serializable)
                .build();
        ResponseHeader header =
                callKv(asked, deadline, stub -> stub.range(request).getHeader());
        return new RevisionAndTerm(header.getRevision(), header.getRaftTerm());
    }

    /** Counts all keys with a linearizable read. */
    public long countKeys() throws Failure, InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ALL_KEYS)
                .setRangeEnd(ALL_KEYS)
                .setCountOnly(true)
                .build();
        return callKv("count its keys", CALL_TIMEOUT.multipliedBy(6), stub -> stub.range(request))
                .getCount();
    }

    /** Writes a key and returns the new revision. */
    public long put(String key, String value, Duration deadline) throws Failure, InterruptedException {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        return callKv("write the key " + key, deadline, stub -> stub.put(request))
                .getHeader()
                .getRevision();
    }

    public AuthCalls auth() {
        return new AuthCalls(connection);
    }

    public LeaseCalls leases() {
        return new LeaseCalls(connection);
    }

    /** @param member the ID of the member that must answer */
    public DataCalls data(long member) {
        return new DataCalls(connection, member);
    }

    /** Lists the alarms of all members. */
    public List<MemberAlarm> alarms() throws Failure, InterruptedException {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.GET)
                .build();
        return callMaintenance("list the alarms", CALL_TIMEOUT, stub -> stub.alarm(request)).getAlarmsList().stream()
                .map(MemberAlarm::of)
                .toList();
    }

    /** Appends raft log entries that change nothing, by listing the alarms so many times at once. */
    public void appendEmptyEntries(int count) throws Failure, InterruptedException {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.GET)
                .build();
        // The first call renews a token that is no longer valid, which the parallel ones cannot.
        var _ = alarms();
        List<? extends Future<?>> calls = connection.invoke(
                "append log entries",
                MaintenanceGrpc::newFutureStub,
                FIRST_CALL_TIMEOUT,
                stub -> Stream.generate(() -> stub.alarm(request))
                        .limit(Math.max(0, count - 1))
                        .toList());
        for (Future<?> call : calls) {
            try {
                call.get();
            } catch (ExecutionException e) {
                throw explainer.of(
                        "append log entries", Status.fromThrowable(e).asRuntimeException(), Optional.empty());
            }
        }
    }

    /** Disarms an alarm. */
    public void disarm(MemberAlarm alarm) throws Failure, InterruptedException {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(alarm.member())
                .setAlarmValue(alarm.number())
                .build();
        var _ = callMaintenance("disarm the alarm " + alarm.kind(), CALL_TIMEOUT, stub -> stub.alarm(request));
    }

    /** Whether the revision has been compacted. */
    public boolean isCompacted(long revision) throws Failure, InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("rappel"))
                .setRevision(revision)
                .setKeysOnly(true)
                .build();
        try {
            var _ = callKv("read the revision " + revision, CALL_TIMEOUT, stub -> stub.range(request));
            return false;
        } catch (Failure refused) {
            if (refused.is(EtcdError.COMPACTED)) {
                return true;
            }
            throw refused;
        }
    }

    /** Compacts the history before a revision, and waits until it is physically removed. */
    public void compact(long revision, Duration deadline) throws Failure, InterruptedException {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        var _ = callKv("compact its history", deadline, stub -> stub.compact(request));
    }

    /**
     * Rewrites the member's database to release unused space. The member serves no requests
     * meanwhile.
     */
    public void defragment(Duration deadline) throws Failure, InterruptedException {
        var _ = callMaintenance(
                "defragment its database", deadline, stub -> stub.defragment(DefragmentRequest.getDefaultInstance()));
    }

    /**
     * Hashes the data up to a revision. This reads the whole database, so avoid it on a busy
     * leader.
     */
    public DataHash hash(long revision, Duration deadline) throws Failure, InterruptedException {
        HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
        HashKVResponse answer = callMaintenance("hash its data", deadline, stub -> stub.hashKV(request));
        return new DataHash(
                answer.getHeader().getMemberId(),
                answer.getHash(),
                answer.getCompactRevision(),
                answer.getHeader().getRevision());
    }

    /** Transfers leadership. Must be called on the leader. */
    public void moveLeader(long to) throws Failure, InterruptedException {
        MoveLeaderRequest request =
                MoveLeaderRequest.newBuilder().setTargetID(to).build();
        var _ = callMaintenance(
                "transfer leadership to " + MemberStatus.hex(to),
                CALL_TIMEOUT.multipliedBy(3),
                stub -> stub.moveLeader(request));
    }

    /**
     * Validates, enables or cancels a downgrade. The response is unreliable (for example, a cancel request always
     * succeeds), so callers must check {@link MemberStatus#downgrade} afterwards. A 3.5 member applies ENABLE and
     * CANCEL but never responds.
     *
     * @param target a minor version, such as {@code 3.6}
     */
    public void downgrade(DowngradeAction action, String target, Duration deadline)
            throws Failure, InterruptedException {
        String asked = switch (action) {
            case VALIDATE -> "validate a downgrade to " + target;
            case ENABLE -> "enable the downgrade to " + target;
            case CANCEL -> "cancel the downgrade";
        };
        var _ = connection.invoke(
                asked, MissingJetcdCalls.DOWNGRADE, deadline, MissingJetcdCalls.downgrade(action, target));
    }

    /**
     * Queries a 3.5 member for an enabled downgrade, without writing anything.
     *
     * @param below the minor version before the cluster's, such as {@code 3.4}
     */
    public DowngradeStatus pendingDowngrade(String below) throws InterruptedException {
        try {
            downgrade(DowngradeAction.VALIDATE, below, CALL_TIMEOUT);
            return DowngradeStatus.OFF;
        } catch (Failure refused) {
            return DowngradeStatus.of(refused);
        }
    }

    /** Determines whether authentication is enabled, without credentials where possible. */
    public AuthStatus authStatus() throws InterruptedException {
        return new AuthProbe(connection, endpoint.tls().isPresent()).answer();
    }

    /**
     * Streams a snapshot, including its trailing 32-byte hash.
     *
     * @param deadline the timeout for the whole transfer
     * @return the number of bytes written
     */
    public long snapshot(SnapshotSink to, Duration deadline) throws Failure, InterruptedException, IOException {
        try {
            return callMaintenance(
                    "finish sending the snapshot",
                    deadline,
                    stub -> SnapshotStream.copy(stub.getChannel(), stub.getCallOptions(), to));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    @Override
    public void close() {
        if (!borrowed) {
            http.close();
            connection.close();
        }
    }
}
