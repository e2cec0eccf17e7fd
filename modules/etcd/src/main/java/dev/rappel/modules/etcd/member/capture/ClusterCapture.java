package dev.rappel.modules.etcd.member.capture;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.rpc.EtcdClientTls;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.SnapshotDownload;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Read-only access to a cluster that is being copied. */
public final class ClusterCapture {
    private static final String READ_CHUNK = ScriptFactory.text(ClusterCapture.class, "read-chunk.sh");
    private static final int CHUNK_BYTES = 2 << 20;

    private final List<HostAccess> hosts;
    private final MemberAccessByHost connections;
    private final ClusterState state;

    /**
     * The properties of the cluster when its snapshot was taken.
     *
     * @param revision the snapshot contains all writes up to this revision
     * @param clientCertificate the certificate that was presented to etcd
     */
    public record SnapshotOrigin(
            String clusterVersion, long revision, boolean authEnabled, Optional<X509Certificate> clientCertificate) {}

    private ClusterCapture(List<HostAccess> hosts, MemberAccessByHost connections, ClusterState state) {
        this.hosts = List.copyOf(hosts);
        this.connections = connections;
        this.state = state;
    }

    /**
     * Queries the members.
     *
     * @throws Failure of kind REFUSED unless the hosts run exactly the members of one cluster, and all of them serve.
     *     Alarms are accepted, because their repair can be rehearsed too.
     */
    public static ClusterCapture open(List<HostAccess> hosts, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        ClusterState state = ClusterQuery.of(hosts, connections, Wait.FULL);
        boolean complete = state.isOneCluster()
                && state.listed().size() == hosts.size()
                && state.listed().stream()
                        .allMatch(member -> state.byId(member.id())
                                .filter(MemberReport.Answered::isHealthy)
                                .isPresent());
        if (!complete) {
            List<ClusterProblem> problems = ClusterHealthCheck.findings(state);
            throw Failure.of(Failure.Kind.REFUSED, "cannot capture the cluster")
                    .why(ClusterProblem.seen(problems))
                    .help("every member must be healthy, and --members must select the hosts of exactly one cluster;"
                            + " check it with the playbook etcd-health");
        }
        return new ClusterCapture(hosts, connections, state);
    }

    public List<InspectedMember> inspect() throws Failure, InterruptedException {
        MemberDiscovery discovery = new MemberDiscovery(BinaryVersionCache.persistent());
        return Parallel.all(hosts, host -> {
            long id = status(host).id();
            ListedMember listed = state.listed().stream()
                    .filter(member -> member.id() == id)
                    .findFirst()
                    .orElseThrow();
            return new MemberInspection(
                            new Etcd(host, connections),
                            discovery.on(host, connections.of(host).unit()))
                    .inspect(listed, state.listed());
        });
    }

    /** Returns the size of the database that {@link #snapshot} will send. */
    public long databaseBytes() {
        return status(snapshotHost()).dbSize();
    }

    /** Streams one of a member's files. */
    public void copy(InspectedMember member, HostEntry file, OutputStream out)
            throws Failure, InterruptedException, IOException {
        HostAccess host = hosts.stream()
                .filter(h -> h.name().equals(member.host()))
                .findFirst()
                .orElseThrow();
        for (long offset = 0; offset < file.size(); offset += CHUNK_BYTES) {
            ScriptResult result = host.run(ScriptFactory.reading(
                    READ_CHUNK, file.path(), Integer.toString(CHUNK_BYTES), Long.toString(offset / CHUNK_BYTES)));
            byte[] chunk = Base64.getDecoder().decode(result.ok() ? result.out().strip() : "");
            if (chunk.length != Math.min(CHUNK_BYTES, file.size() - offset)) {
                throw Failure.of(Failure.Kind.FAILED, "cannot copy " + file.path() + " from " + host.name())
                        .why(
                                result.err().isBlank()
                                        ? "it changed during the capture"
                                        : result.err().strip());
            }
            out.write(chunk);
        }
    }

    /** Queries the properties of a snapshot that is taken next. */
    public SnapshotOrigin origin() throws Failure, InterruptedException {
        try (EtcdClient rpc = new Etcd(snapshotHost(), connections).client()) {
            return new SnapshotOrigin(
                    rpc.clusterVersion(),
                    rpc.linearizableRead(EtcdClient.CALL_TIMEOUT),
                    rpc.authStatus() != AuthStatus.OFF,
                    rpc.endpoint()
                            .tls()
                            .flatMap(EtcdClientTls::identity)
                            .map(identity -> identity.chain().getFirst()));
        }
    }

    /** Streams a snapshot, including its trailing hash. */
    public void snapshot(OutputStream out, Duration timeout) throws Failure, InterruptedException, IOException {
        HostAccess source = snapshotHost();
        try (EtcdClient rpc = new Etcd(source, connections).client();
                SnapshotDownload download = SnapshotDownload.open(
                        new Etcd(source, connections), rpc, rpc.status().dbSize())) {
            download.copyTo(Channels.newChannel(out)::write, timeout);
        }
    }

    /** Prefers a follower, to keep the load off the leader. */
    private HostAccess snapshotHost() {
        List<HostAccess> voters = state.voters(hosts);
        return voters.stream()
                .filter(host -> !status(host).isLeader())
                .findFirst()
                .orElseGet(voters::getFirst);
    }

    private MemberStatus status(HostAccess host) {
        return state.on(host.name()).orElseThrow().status();
    }
}
