package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.access.database.BackendProgress;
import dev.rappel.modules.etcd.access.database.BackendSummary;
import dev.rappel.modules.etcd.access.database.HostDatabase;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterQuery;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd.Wait;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import dev.rappel.modules.etcd.member.peer.PeerMemberList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Makes the queries that several rules need, each at most once and only on demand. Thread-safe. */
final class StartProbe {
    private final HostAccess host;
    private final MemberAccessByHost connections;
    private final MemberStart start;
    private final Map<SafetyQuery, String> answers = new ConcurrentHashMap<>();
    private final Map<String, Optional<Database>> databases = new ConcurrentHashMap<>();
    private volatile @Nullable TlsFiles tlsFiles;

    record Database(BackendSummary summary, BackendProgress progress) {}

    /** How the cluster lists the member's peer URL. */
    enum Standing {
        /** As a member that has run, and so must have its data. */
        STARTED,
        /** As a member that was added, and has yet to start. */
        ADDED,
        UNKNOWN
    }

    StartProbe(HostAccess host, MemberAccessByHost connections, MemberStart start) {
        this.host = host;
        this.connections = connections;
        this.start = start;
    }

    HostAccess host() {
        return host;
    }

    MemberAccessByHost connections() {
        return connections;
    }

    /** A task that asks whether a restart is due and the guard of that restart make the same queries. */
    static SafetyQuery shared(SafetyQuery query) {
        return query.sharedFor(MemberDiscovery.LIFETIME);
    }

    String answer(SafetyQuery query) throws Failure, InterruptedException {
        String answer = answers.get(query);
        if (answer == null) {
            answer = shared(query).output(host);
            answers.put(query, answer);
        }
        return answer;
    }

    /** Returns the lines of all answers, without duplicates. */
    List<String> lines(List<SafetyQuery> queries) throws Failure, InterruptedException {
        Set<String> lines = new LinkedHashSet<>();
        for (SafetyQuery query : queries) {
            answer(query).lines().forEach(lines::add);
        }
        return List.copyOf(lines);
    }

    /** Returns empty if the member's directories are unknown. */
    Optional<NextData> nextData() throws Failure, InterruptedException {
        Optional<SafetyQuery> query = NextData.query(start);
        return query.isEmpty() ? Optional.empty() : Optional.of(NextData.parse(start, answer(query.get())));
    }

    /** Returns empty if the database is missing or damaged. */
    Optional<Database> database(String dataDirectory) throws Failure, InterruptedException {
        if (!databases.containsKey(dataDirectory)) {
            databases.put(
                    dataDirectory,
                    HostDatabase.read(
                            host,
                            dataDirectory + "/member/snap/db",
                            (source, length) -> new Database(
                                    BackendSummary.read(source, length), BackendProgress.read(source, length))));
        }
        return databases.getOrDefault(dataDirectory, Optional.empty());
    }

    Optional<Database> nextDatabase() throws Failure, InterruptedException {
        Optional<MemberStart.Directories> next = start.directories();
        return next.isEmpty() ? Optional.empty() : database(next.get().data());
    }

    /** Returns the minor version that has last run on the data, or else the version of the data itself. */
    Optional<MinorVersion> previousMinor() throws Failure, InterruptedException {
        return start.member().isRunning() && start.member().runningMinor().isPresent()
                ? start.member().runningMinor()
                : storedVersion();
    }

    Optional<MinorVersion> storedVersion() throws Failure, InterruptedException {
        return nextDatabase().flatMap(database -> database.progress().version());
    }

    TlsFiles tlsFiles() throws Failure, InterruptedException {
        TlsFiles files = tlsFiles;
        if (files == null) {
            files = TlsFiles.load(host, start);
            tlsFiles = files;
        }
        return files;
    }

    /** Queries the member alone. */
    ClusterState own() throws Failure, InterruptedException {
        boolean mayAnswer = start.member().isRunning() && start.occasion() != Occasion.OUTAGE;
        return query(mayAnswer ? List.of(host) : List.of());
    }

    /** Some of a cluster's members never show a quorum, without which a silent one gets its full deadline again. */
    private ClusterState query(List<HostAccess> hosts) throws Failure, InterruptedException {
        return start.occasion() == Occasion.HEALTH
                ? ClusterQuery.of(hosts, connections, Wait.ALWAYS_BRIEF)
                : ClusterQuery.of(hosts, connections, Wait.BRIEF);
    }

    /** Whether a health check has already waited for this peer in vain. */
    boolean isSilent(ListedMember peer) throws Failure, InterruptedException {
        if (start.occasion() != Occasion.HEALTH) {
            return false;
        }
        ClusterState cluster = query(host.partitionHosts());
        return cluster.unresponsive().stream()
                .anyMatch(report ->
                        report.reason() == MemberReason.TIMEOUT && report.host().equals(cluster.voterName(peer)));
    }

    Optional<MemberReport.Answered> self() throws Failure, InterruptedException {
        return own().on(host.name());
    }

    boolean isServing() throws Failure, InterruptedException {
        return self().filter(MemberReport.Answered::isHealthy).isPresent();
    }

    /** Returns a healthy member of the cluster: this one, or one of the play that lists it. */
    Optional<MemberReport.Answered> witness() throws Failure, InterruptedException {
        if (isServing() || start.occasion() == Occasion.OUTAGE) {
            return self();
        }
        List<HostAccess> others = host.partitionHosts().stream()
                .filter(other -> !other.name().equals(host.name()))
                .toList();
        return query(others).answered().stream()
                .filter(other -> other.isHealthy() && other.members().stream().anyMatch(this::hasOwnUrl))
                .findFirst();
    }

    /** Returns the other members; empty if no healthy member answers. */
    List<ListedMember> peers() throws Failure, InterruptedException {
        return witness().stream()
                .flatMap(witness -> witness.members().stream()
                        .filter(listed -> witness.host().equals(host.name())
                                ? listed.id() != witness.status().id()
                                : !hasOwnUrl(listed)))
                .toList();
    }

    /** As in etcd's own check, a member has started once it has published client URLs. */
    Standing standing() throws Failure, InterruptedException {
        Optional<MemberReport.Answered> witness = witness();
        List<ListedMember> entries = (witness.isPresent() ? witness.get().members() : listedByConfiguredPeers())
                .stream().filter(this::hasOwnUrl).toList();
        if (entries.stream().anyMatch(listed -> listed.clientUrls().isEmpty())) {
            return Standing.ADDED;
        }
        return witness.isPresent() || !entries.isEmpty() ? Standing.STARTED : Standing.UNKNOWN;
    }

    /** Asks the peers in {@code initial-cluster}, as etcd does. They need not be in the play. */
    private List<ListedMember> listedByConfiguredPeers() throws Failure, InterruptedException {
        List<String> urls = InitialCluster.peerUrls(
                        start.option("initial-cluster").orElse(""))
                .entrySet()
                .stream()
                .filter(member -> !start.option("name").orElse("default").equals(member.getKey()))
                .map(member -> member.getValue().getFirst())
                .filter(url -> url.matches("https?://.+:\\d+"))
                .toList();
        Optional<PeerHandshake> tls = tlsFiles().dialing();
        return Parallel.all(urls, url -> PeerMemberList.at(host, url, tls)).stream()
                .flatMap(List::stream)
                .toList();
    }

    boolean hasOwnUrl(ListedMember listed) {
        return CommaSeparated.split(
                        start.option("initial-advertise-peer-urls").stream().toList())
                .stream()
                .anyMatch(url -> listed.peerUrls().contains(url) && !Endpoint.isLocalUrl(url));
    }
}
