package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.access.survey.InitialCluster;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.cluster.clients.MemberListeners;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.job.certificates.MemberCertificate;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.LimitedJob;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import dev.rappel.modules.etcd.member.peer.PeerUrlUpdate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of one member, and its entry in the member list.
 *
 * @param entry empty if the cluster has no quorum
 */
record MemberUrls(HostAccess host, Member member, Optional<ListedMember> entry) {
    static final String LISTEN_CLIENTS = "listen-client-urls";
    static final String LISTEN_HTTP = "listen-client-http-urls";
    static final String LISTEN_METRICS = "listen-metrics-urls";
    static final String ADVERTISE_CLIENTS = "advertise-client-urls";
    static final String LISTEN_PEERS = "listen-peer-urls";
    static final String ADVERTISE_PEERS = "initial-advertise-peer-urls";
    static final String INITIAL_CLUSTER = "initial-cluster";

    private static final Map<String, String> DEFAULTS = Map.of(
            LISTEN_CLIENTS, "http://localhost:2379",
            ADVERTISE_CLIENTS, "http://localhost:2379",
            LISTEN_PEERS, "http://localhost:2380",
            ADVERTISE_PEERS, "http://localhost:2380");

    /**
     * Observes the members on all hosts of the play.
     *
     *
     * @throws Failure of kind REFUSED unless those are exactly the members of one cluster, or that has no quorum
     */
    static List<MemberUrls> ofPlay(Etcd etcd, ClusterState cluster, MemberDiscovery discovery, LimitedJob job)
            throws Failure, InterruptedException {
        List<MemberUrls> members = Parallel.all(etcd.host().partitionHosts(), each -> {
            Member member = discovery.on(each, etcd.on(each).access().unit());
            job.requireSupported(member);
            Optional<HostProblem> problem = member.supervisor().refusal(member);
            if (problem.isPresent()) {
                throw Failure.of(
                                Failure.Kind.REFUSED,
                                each.name() + ": " + problem.get().what())
                        .help(problem.get().help());
            }
            return new MemberUrls(each, member, PeerUrlUpdate.entry(cluster, each.name(), member));
        });
        List<ClusterProblem> problems =
                new ArrayList<>(cluster.isOneCluster() ? List.of() : ClusterHealthCheck.findings(cluster));
        for (MemberUrls member : cluster.listed().isEmpty() ? List.<MemberUrls>of() : members) {
            if (member.entry().isEmpty()) {
                problems.add(member.problem("it is not in the member list", "check it with etcd-health.yml"));
            }
        }
        for (ListedMember listed : cluster.listed()) {
            if (members.stream().noneMatch(member -> member.entry().equals(Optional.of(listed)))) {
                problems.add(new ClusterProblem(
                        cluster.uniqueName(listed),
                        "its host is not in the play",
                        "run it on all members' hosts, without -l"));
            }
        }
        if (!problems.isEmpty()) {
            throw ClusterProblem.failure(
                    Failure.Kind.REFUSED, job + " needs all hosts of one cluster, and no others", problems);
        }
        return members;
    }

    String name() {
        return host.name();
    }

    ClusterProblem problem(String seen, String help) {
        return new ClusterProblem(name(), seen, help);
    }

    /** Returns an option's value, or etcd's default for a URL. */
    String value(String option) {
        return member.option(option).orElse(DEFAULTS.getOrDefault(option, ""));
    }

    boolean has(String option) {
        return member.option(option).isPresent();
    }

    List<Endpoint.Url> urls(String option) throws Failure {
        if (!ConfigSetting.isLiteral(value(option))) {
            throw Failure.of(Failure.Kind.REFUSED, "cannot change %s on %s".formatted(option, name()))
                    .why("only systemd or a script can expand " + value(option))
                    .help("write the URLs out in the member's configuration");
        }
        return Endpoint.Url.allIn(value(option));
    }

    List<Endpoint.Url> clientListeners() throws Failure {
        return Stream.concat(urls(LISTEN_CLIENTS).stream(), urls(LISTEN_HTTP).stream())
                .toList();
    }

    /** Returns its peer URLs as the cluster has them, or as it is configured if that is unknown. */
    List<Endpoint.Url> peerUrls() throws Failure {
        return entry.isPresent()
                ? Endpoint.Url.allIn(String.join(",", entry.get().peerUrls()))
                : urls(ADVERTISE_PEERS);
    }

    /** Returns an option's list with each HTTP or HTTPS URL replaced. Unix sockets stay. */
    String rewritten(String option, Function<Endpoint.Url, List<Endpoint.Url>> change) throws Failure {
        SequencedSet<String> entries = new LinkedHashSet<>();
        urls(option).stream().flatMap(url -> change.apply(url).stream()).forEach(url -> entries.add(url.written()));
        CommaSeparated.split(List.of(value(option))).stream()
                .filter(entry -> !entry.startsWith("http"))
                .forEach(entries::add);
        return String.join(",", entries);
    }

    /** Adds an option to those to set, unless it has that value. */
    void set(Map<String, String> options, String option, String value) {
        if (!value.equals(value(option))) {
            options.put(option, value);
        }
    }

    /** Rewrites {@code initial-cluster} for the members' new peer URLs. etcd ignores it, but an operator may not. */
    void setInitialCluster(Map<String, String> options, Map<MemberUrls, List<Endpoint.Url>> peerUrls) {
        SequencedMap<String, List<String>> entries = InitialCluster.peerUrls(value(INITIAL_CLUSTER));
        SequencedMap<String, List<String>> before = new LinkedHashMap<>(entries);
        peerUrls.forEach((other, urls) -> entries.computeIfPresent(
                other.member().option("name").orElse("default"),
                (_, _) -> urls.stream().map(Endpoint.Url::written).toList()));
        if (!entries.equals(before) && ConfigSetting.isLiteral(value(INITIAL_CLUSTER))) {
            options.put(
                    INITIAL_CLUSTER,
                    entries.entrySet().stream()
                            .flatMap(entry -> entry.getValue().stream().map(url -> entry.getKey() + "=" + url))
                            .collect(Collectors.joining(",")));
        }
    }

    /** Reads the file that an option names. */
    Optional<TlsFile> pem(String option) throws Failure, InterruptedException {
        return member.option(option).isEmpty() ? Optional.empty() : pemAt(member.locate(value(option)));
    }

    Optional<TlsFile> pemAt(String path) throws Failure, InterruptedException {
        return HostTls.file(host, path);
    }

    /** Returns the certificate that it is configured with, if any. */
    Optional<MemberCertificate> certificate(String prefix) throws Failure, InterruptedException {
        Optional<TlsFile> key = pem(prefix + "key-file");
        return pem(prefix + "cert-file")
                .flatMap(certificate -> key.map(own -> new MemberCertificate(certificate, own)));
    }

    /** Whether its peer URL no longer leads to its host. */
    boolean hasLostAddress() throws Failure, InterruptedException {
        return HostRoute.to(host, peerUrls().getFirst().host()).stream().noneMatch(HostRoute::local);
    }

    MemberListeners listeners() throws Failure {
        return new MemberListeners(host, clientListeners(), urls(ADVERTISE_CLIENTS));
    }

    static boolean serves(List<Endpoint.Url> listeners, List<Endpoint.Url> urls) {
        return PeerUrlCheck.serves(
                written(listeners), urls.stream().map(Endpoint.Url::written).toList());
    }

    static String written(List<Endpoint.Url> urls) {
        return urls.stream().map(Endpoint.Url::written).collect(Collectors.joining(","));
    }

    /** Returns options as a task's result. */
    static Value asResult(Map<String, String> options) {
        ResultBuilder result = new ResultBuilder();
        options.forEach(result::put);
        return result.fields();
    }
}
