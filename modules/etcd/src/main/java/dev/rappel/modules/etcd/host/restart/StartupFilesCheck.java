package dev.rappel.modules.etcd.host.restart;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.cluster.ClusterQuery;
import dev.rappel.modules.etcd.cluster.ClusterState;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.cluster.MemberReason;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.config.ReferencedFiles;
import dev.rappel.modules.etcd.config.UnitSettings;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.MemberDiscovery;
import dev.rappel.modules.etcd.host.member.MemberScripts;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.tls.KeyPairCheck;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the TLS files that a member loads at startup. Broken files can go unnoticed while the member is running,
 * because it keeps its connections and the files that it has already loaded.
 */
public final class StartupFilesCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final String PEER = "peer-";
    private static final String WRITTEN = "written ";

    /**
     * The option prefix of the separate key pair for outgoing connections, available since 3.5
     * (client/pkg/transport/listener.go, TLSInfo).
     */
    private static final String AS_CLIENT = "client-";

    private static final String RENEWAL_HELP =
            "restore the previous files and install the new ones with etcd-renew-certificates.yml, which rotates the"
                    + " CA in stages; or use a certificate issued by the CA that the running members trust";

    private final HostAccess host;
    private final DiscoveredMember member;
    private final MemberConfig config;
    private final List<HostProblem> found = new ArrayList<>();

    private StartupFilesCheck(HostAccess host, DiscoveredMember member, MemberConfig config) {
        this.host = host;
        this.member = member;
        this.config = config;
    }

    /**
     * Returns the reasons why a running member could not reconnect to its peers after a restart. The result is shared for
     * as long as the discovery is.
     */
    public static List<HostProblem> findings(HostAccess host, DiscoveredMember member, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Optional<StartupFilesCheck> check = of(host, member);
        return check.isEmpty()
                ? List.of()
                : host.share(
                        List.of(StartupFilesCheck.class, host.name(), member, connections.of(host)),
                        MemberDiscovery.LIFETIME,
                        () -> check.get().findings(connections));
    }

    /**
     * Runs checks after fetching, in one round trip, what this one and the {@link StartupPlacesCheck} ask, and another
     * answer. The member list, which the handshakes need, is queried meanwhile. The checks must not wait for it before
     * they start: on a distant host its new connection takes longer than the prefetched answers last.
     */
    public static <T> T withPrefetch(
            HostAccess host,
            DiscoveredMember member,
            MemberAccessByHost connections,
            Optional<Script> other,
            Parallel.Piece<T> checks)
            throws Failure, InterruptedException {
        Optional<StartupFilesCheck> check = of(host, member);
        boolean probes = check.flatMap(files -> files.path(PEER + "cert-file")).isPresent();
        try (var peers = Parallel.start(() -> ClusterQuery.of(probes ? List.of(host) : List.of(), connections))) {
            host.prefetch(
                    Stream.of(
                                    other,
                                    StartupPlacesCheck.query(member),
                                    check.flatMap(StartupFilesCheck::unreadableQuery))
                            .flatMap(Optional::stream)
                            .toList(),
                    check.map(StartupFilesCheck::paths).orElse(List.of()));
            T result = checks.run();
            var _ = peers.get();
            return result;
        }
    }

    private static Optional<StartupFilesCheck> of(HostAccess host, DiscoveredMember member) {
        return member.process().flatMap(_ -> ofNextStart(host, member));
    }

    private static Optional<StartupFilesCheck> ofNextStart(HostAccess host, DiscoveredMember member) {
        return RestartBlockers.minor(member).map(minor -> new StartupFilesCheck(host, member, member.config(minor)));
    }

    /**
     * The TLS files of a member's next start.
     *
     * @param peer the certificate that it serves to its peers, and the CAs with which it verifies them
     */
    public record Loaded(List<HostProblem> problems, Optional<PeerHandshake> peer) {}

    /**
     * Checks the files of a member that need not be running, without connecting to its peers.
     *
     * @param hasPeers false for a single member, which starts with expired peer certificates
     */
    public static Loaded load(HostAccess host, DiscoveredMember member, boolean hasPeers)
            throws Failure, InterruptedException {
        Optional<StartupFilesCheck> check = ofNextStart(host, member);
        return check.isEmpty()
                ? new Loaded(List.of(), Optional.empty())
                : check.get().load(hasPeers);
    }

    private Loaded load(boolean hasPeers) throws Failure, InterruptedException {
        checkReadable();
        var _ = pair("", isHttps("listen-client-urls"));
        var _ = certificates(read("trusted-ca-file"));
        boolean peersVerify = hasPeers && isHttps("listen-peer-urls");
        Optional<PeerHandshake> peer = pair(PEER, peersVerify);
        if (peer.isPresent() && peersVerify) {
            peer = Optional.of(peer.get().withTrustedCas(validCas()));
        }
        return new Loaded(List.copyOf(found), peer);
    }

    private boolean isHttps(String option) {
        return config.value(option).filter(urls -> urls.contains("https://")).isPresent();
    }

    private List<HostProblem> findings(MemberAccessByHost connections) throws Failure, InterruptedException {
        checkReadable();
        var _ = pair("", false);
        var _ = pair(AS_CLIENT, false);
        var _ = certificates(read("trusted-ca-file"));
        Optional<PeerHandshake> own = pair(PEER, true);
        if (path(PEER + AS_CLIENT + "cert-file").isPresent()) {
            own = pair(PEER + AS_CLIENT, true);
        }
        List<X509Certificate> trusted = validCas();
        if (own.isPresent() && found.isEmpty()) {
            checkHandshakes(own.get().withTrustedCas(trusted), connections);
        }
        return List.copyOf(found);
    }

    private List<String> paths() {
        return Stream.of("cert-file", "key-file", "trusted-ca-file", AS_CLIENT + "cert-file", AS_CLIENT + "key-file")
                .flatMap(name -> Stream.of(name, PEER + name))
                .flatMap(name -> path(name).stream())
                .toList();
    }

    /** The directories above a mount's source do not restrict a container. */
    private Optional<Script> unreadableQuery() {
        Optional<Long> pid = member.process().map(DiscoveredMember.RunningMember::pid);
        String[] arguments = Stream.concat(
                        Stream.of(pid.map(String::valueOf).orElse(member.accountUnit())),
                        Stream.concat(paths().stream(), otherFiles()))
                .toArray(String[]::new);
        // A wrapper script or an entrypoint may create the files of a stopped member.
        if (arguments.length == 1
                || (pid.isPresent()
                        ? member.container().isPresent()
                        : config.parseError().isPresent())) {
            return Optional.empty();
        }
        String script = pid.isPresent()
                ? MemberDiscovery.text("closed.sh")
                : MemberScripts.DIRECTORY_FUNCTIONS + MemberDiscovery.text("unreadable.sh");
        return Optional.of(ScriptFactory.reading(script, TIMEOUT, arguments));
    }

    /** Returns the token keys and the log files of a unit's running member, as arguments of {@code closed.sh}. */
    private Stream<String> otherFiles() {
        if (member.process().isEmpty() || member.accountUnit().isEmpty()) {
            return Stream.empty();
        }
        ReferencedFiles files =
                new ReferencedFiles(config, member.process().get().workingDirectory());
        UnitSettings unit =
                new UnitSettings(config.source().unitFiles(), config.source().specifiers());
        // Such a unit may create the log's directory at its start.
        boolean prepared = Stream.of("LogsDirectory", "ExecStartPre")
                .anyMatch(key -> unit.value(key).isPresent());
        return Stream.concat(
                        files.tokenKeys().stream(),
                        prepared || files.logs().isEmpty()
                                ? Stream.empty()
                                : Stream.concat(Stream.of("--"), files.logs().stream()))
                .filter(RestartBlockers::isLiteral);
    }

    /** Finds the files that the member's user cannot open. */
    private void checkReadable() throws Failure, InterruptedException {
        Optional<Script> query = unreadableQuery();
        if (query.isEmpty()) {
            return;
        }
        host.run(query.get())
                .out()
                .lines()
                .map(line -> new HostProblem(
                        (line.startsWith(WRITTEN)
                                        ? line.substring(WRITTEN.length()) + " cannot be written"
                                        : line + " cannot be read")
                                + " by the member's user, so etcd would fail to start",
                        "check that it exists, its owner and mode, and those of its parent directories"))
                .forEach(found::add);
    }

    /**
     * Loads and validates a certificate and its key; empty if they are not configured or unusable.
     *
     * @param prefix the prefix of the two options
     * @param mustBeCurrent whether an expired certificate is a problem
     */
    private Optional<PeerHandshake> pair(String prefix, boolean mustBeCurrent) throws Failure, InterruptedException {
        Optional<PemReader> cert = read(prefix + "cert-file");
        List<X509Certificate> chain = certificates(cert);
        if (mustBeCurrent && !chain.isEmpty()) {
            checkExpiry(
                    cert.orElseThrow().name(),
                    chain.getFirst(),
                    prefix.startsWith(PEER) ? "the other members" : "clients");
        }
        Optional<PemReader> key = read(prefix + "key-file");
        if (chain.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        try {
            PrivateKey privateKey = key.get().privateKey();
            if (KeyPairCheck.of(privateKey, chain.getFirst().getPublicKey())) {
                return Optional.of(new PeerHandshake(chain, privateKey, List.of()));
            }
            found.add(new HostProblem(
                    key.get().name()
                            + " does not match the certificate "
                            + cert.orElseThrow().name()
                            + ", so etcd would not start",
                    "install a matching certificate and key"));
        } catch (Failure unusable) {
            found.add(unusable(unusable));
        }
        return Optional.empty();
    }

    private void checkExpiry(String path, X509Certificate certificate, String verifiers) {
        Instant end = certificate.getNotAfter().toInstant();
        if (end.isBefore(Instant.now())) {
            found.add(new HostProblem(
                    path + " expired on " + end + ": " + verifiers + " would reject it after a restart",
                    "renew it; the member reloads it without a restart"));
        }
    }

    private List<X509Certificate> certificates(Optional<PemReader> file) {
        try {
            return file.isEmpty() ? List.of() : file.get().certificates();
        } catch (Failure unusable) {
            found.add(unusable(unusable));
            return List.of();
        }
    }

    private static HostProblem unusable(Failure why) {
        return new HostProblem(
                why.getMessage() + "; etcd would not start with this file",
                why.help().isEmpty() ? "replace it with a valid one" : why.help());
    }

    /** Returns the peer CAs that have not expired. */
    private List<X509Certificate> validCas() throws Failure, InterruptedException {
        Optional<PemReader> file = read(PEER + "trusted-ca-file");
        List<X509Certificate> all = certificates(file);
        Instant now = Instant.now();
        List<X509Certificate> valid = all.stream()
                .filter(c -> c.getNotAfter().toInstant().isAfter(now))
                .toList();
        if (valid.isEmpty() && !all.isEmpty()) {
            found.add(new HostProblem(
                    "the CA in "
                            + file.orElseThrow().name()
                            + " expired on "
                            + all.getLast().getNotAfter().toInstant()
                            + ": after a restart the member would not trust any peer",
                    "run etcd-renew-certificates.yml to replace the CA"));
        }
        return valid;
    }

    private void checkHandshakes(PeerHandshake handshake, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Parallel.all(
                        others(connections),
                        other -> handshake
                                .with(host, other)
                                .filter(result -> result.cause() != PeerHandshake.Cause.CLOSED || !bindsSourceAddress())
                                .map(refusal -> refused(
                                        other.name(), connections.of(host).unit(), refusal)))
                .stream()
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(found::add);
    }

    /** Whether etcd connects from its advertised address, which the probe cannot imitate. */
    private boolean bindsSourceAddress() {
        return config.value("feature-gates")
                .filter(gates -> gates.contains("SetMemberLocalAddr=true"))
                .isPresent();
    }

    private HostProblem refused(String other, String unit, PeerHandshake.Refusal refusal) {
        if (refusal.who() == PeerHandshake.Refused.THE_OTHER) {
            return new HostProblem(
                    "%s does not match the certificate of %s (%s): the two members would fail to connect after a restart"
                            .formatted(pathOrName(PEER + "trusted-ca-file"), other, refusal.why()),
                    RENEWAL_HELP);
        } else if (refusal.cause() == PeerHandshake.Cause.EXPIRED) {
            // Neither this member's certificate nor the CA on its disk has expired.
            return new HostProblem(
                    other + " still has an expired CA in memory, and would reject this member after a restart",
                    "once the renewed CA is on all hosts, restart etcd on all of them at once; clients will wait for a"
                            + " few seconds");
        }
        return new HostProblem(
                "%s rejects %s (%s): the other members would reject this member after a restart"
                        .formatted(other, pathOrName(PEER + "cert-file"), refusal.why()),
                refusal.cause() == PeerHandshake.Cause.CLOSED
                        ? "see the reason on " + other + ": journalctl -u " + unit + " | grep 'rejected connection'"
                        : RENEWAL_HELP);
    }

    /** Returns the member's peers; empty if it cannot be queried, which other checks report. */
    private List<ListedMember> others(MemberAccessByHost connections) throws Failure, InterruptedException {
        ClusterState state = ClusterQuery.of(List.of(host), connections);
        if (state.unresponsive().stream().anyMatch(report -> report.reason() == MemberReason.TIMEOUT)) {
            return List.of();
        }
        List<ListedMember> known = state.listed();
        try (EtcdClient rpc = MemberConnector.open(host, connections)) {
            long own = ClusterQuery.status(host, connections).id();
            // A 3.4 member lists its peers even if it serves no reads.
            return (known.isEmpty() ? rpc.members() : known)
                    .stream().filter(m -> m.id() != own).toList();
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return List.of();
        }
    }

    private String pathOrName(String name) {
        return path(name).orElse(name);
    }

    private Optional<PemReader> read(String name) throws Failure, InterruptedException {
        Optional<String> path = path(name);
        Optional<byte[]> text = path.isEmpty() ? Optional.empty() : host.read(path.get(), PemReader.MAX_FILE_BYTES);
        return text.map(bytes -> new PemReader(path.orElseThrow(), bytes));
    }

    private Optional<String> path(String name) {
        Optional<String> written =
                config.value(name).filter(path -> !path.isEmpty() && RestartBlockers.isLiteral(path));
        // Without a process, neither its working directory nor the files inside its image can be seen.
        return member.process().isPresent()
                ? written.map(member::locate)
                : written.flatMap(_ -> member.hostPath(name)).filter(path -> path.startsWith("/"));
    }
}
