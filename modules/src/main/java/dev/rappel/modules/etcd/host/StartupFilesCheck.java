package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.cluster.MemberConnector;
import dev.rappel.modules.etcd.config.MemberConfig;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import dev.rappel.modules.etcd.rpc.ListedMember;
import dev.rappel.modules.tls.KeyPairCheck;
import dev.rappel.modules.tls.PemReader;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the files that a member opens when it starts. One that runs may not have needed them for
 * long: it keeps its connections, and what was opened before.
 */
public final class StartupFilesCheck {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final long LARGEST = 1 << 20;
    private static final String PEER = "peer-";

    /**
     * Of a pair with which etcd, since 3.5, calls others where the usual one is only for answering
     * (client/pkg/transport/listener.go, TLSInfo).
     */
    private static final String AS_CLIENT = "client-";

    private static final String TO_RENEW =
            "put back the files that were there before, and bring new ones with"
                    + " etcd-renew-certificates.yml: it changes an authority step by step. Or have"
                    + " a certificate made by the authority that the running members trust";

    private final HostAccess host;
    private final MemberConfig config;
    private final DiscoveredMember.RunningMember process;
    private final List<HostProblem> found = new ArrayList<>();

    private StartupFilesCheck(
            HostAccess host, MemberConfig config, DiscoveredMember.RunningMember process) {
        this.host = host;
        this.config = config;
        this.process = process;
    }

    /** Finds reasons why a running member would not reach the others again. */
    public static List<HostProblem> findings(
            HostAccess host, DiscoveredMember member, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        Optional<DiscoveredMember.RunningMember> process = member.process();
        Optional<MemberConfig> config = RestartHindrances.minor(member).map(member::config);
        if (process.isEmpty() || config.isEmpty()) {
            return List.of();
        }
        StartupFilesCheck files = new StartupFilesCheck(host, config.get(), process.get());
        files.closed();
        var _ = files.pair("");
        var _ = files.pair(AS_CLIENT);
        var _ = files.certificates(files.read("trusted-ca-file"));
        Optional<PeerHandshake> own = files.pair(PEER);
        if (files.path(PEER + AS_CLIENT + "cert-file").isPresent()) {
            own = files.pair(PEER + AS_CLIENT);
        }
        List<X509Certificate> trusted = files.authorities();
        if (own.isPresent() && files.found.isEmpty()) {
            files.greet(own.get().trusting(trusted), connections);
        }
        return List.copyOf(files.found);
    }

    /** Finds the files that the member's user cannot open. */
    private void closed() throws Failure, InterruptedException {
        List<Value> words = new ArrayList<>(List.of(new Value.Whole(process.pid())));
        Stream.of(
                        "cert-file",
                        "key-file",
                        "trusted-ca-file",
                        AS_CLIENT + "cert-file",
                        AS_CLIENT + "key-file")
                .flatMap(name -> Stream.of(name, PEER + name))
                .flatMap(name -> path(name).stream())
                .map(Value.Text::new)
                .forEach(words::add);
        if (words.size() == 1) {
            return;
        }
        Script closed =
                Script.of(MemberDiscovery.text("closed.sh"), DEADLINE, words.toArray(Value[]::new))
                        .having(Script.Impact.NONE);
        host.run(closed)
                .out()
                .lines()
                .map(path ->
                        new HostProblem(
                                path
                                        + " cannot be read by the member's user: it would not"
                                        + " start again",
                                "check its owner and mode, and those of the folders above it"))
                .forEach(found::add);
    }

    /**
     * The certificate that the member will show, with its key; empty where it shows none, and where
     * the two are of no use.
     *
     * @param whom the beginning of the options that name the two
     */
    private Optional<PeerHandshake> pair(String whom) throws Failure, InterruptedException {
        Optional<PemReader> cert = read(whom + "cert-file");
        List<X509Certificate> chain = certificates(cert);
        if (whom.startsWith(PEER) && !chain.isEmpty()) {
            expired(cert.orElseThrow().name(), chain.getFirst());
        }
        Optional<PemReader> key = read(whom + "key-file");
        if (chain.isEmpty() || key.isEmpty()) {
            return Optional.empty();
        }
        try {
            PrivateKey secret = key.get().privateKey();
            if (KeyPairCheck.of(secret, chain.getFirst().getPublicKey())) {
                return Optional.of(new PeerHandshake(chain, secret, List.of()));
            }
            found.add(
                    new HostProblem(
                            key.get().name()
                                    + " is not the key of "
                                    + cert.orElseThrow().name()
                                    + ": etcd would not start with them",
                            "put a certificate and its own key there"));
        } catch (Failure unusable) {
            found.add(unusable(unusable));
        }
        return Optional.empty();
    }

    private void expired(String path, X509Certificate shown) {
        Instant end = shown.getNotAfter().toInstant();
        if (end.isBefore(Instant.now())) {
            found.add(
                    new HostProblem(
                            path
                                    + " expired on "
                                    + end
                                    + ": the other members would refuse it after a restart",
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
                why.getMessage() + "; etcd would not start with it",
                why.help().isEmpty() ? "replace it with a valid one" : why.help());
    }

    /** The authorities that count today: etcd knows nobody by one that has run out. */
    private List<X509Certificate> authorities() throws Failure, InterruptedException {
        Optional<PemReader> file = read(PEER + "trusted-ca-file");
        List<X509Certificate> all = certificates(file);
        Instant now = Instant.now();
        List<X509Certificate> good =
                all.stream().filter(c -> c.getNotAfter().toInstant().isAfter(now)).toList();
        if (good.isEmpty() && !all.isEmpty()) {
            found.add(
                    new HostProblem(
                            "the authority in "
                                    + file.orElseThrow().name()
                                    + " expired on "
                                    + all.getLast().getNotAfter().toInstant()
                                    + ": after a restart it would trust no other member",
                            "replace it with etcd-renew-certificates.yml"));
        }
        return good;
    }

    private void greet(PeerHandshake greeting, MemberAccessByHost connections)
            throws Failure, InterruptedException {
        for (ListedMember other : others(connections)) {
            Optional<PeerHandshake.Refusal> refusal =
                    greeting.with(host, other)
                            .filter(result ->
                                    result.cause() != PeerHandshake.Cause.CLOSED
                                            || !bindsSourceAddress());
            if (refusal.isPresent()) {
                found.add(refused(other.name(), refusal.get()));
                return;
            }
        }
    }

    /** Whether etcd calls from its advertised address, which our probe cannot imitate. */
    private boolean bindsSourceAddress() {
        return config.value("feature-gates")
                .filter(gates -> gates.contains("SetMemberLocalAddr=true"))
                .isPresent();
    }

    private HostProblem refused(String other, PeerHandshake.Refusal refusal) {
        if (refusal.who() == PeerHandshake.Refused.THE_OTHER) {
            return new HostProblem(
                    "%s does not match the certificate of %s (%s): after a restart the two could not connect"
                            .formatted(shown(PEER + "trusted-ca-file"), other, refusal.why()),
                    TO_RENEW);
        } else if (refusal.cause() == PeerHandshake.Cause.EXPIRED) {
            // This member's own dates are good, and so are those of the authority on its disk.
            return new HostProblem(
                    other
                            + " still has an authority in memory that has run out, and would not let"
                            + " this member in again",
                    "once the renewed authority is on all hosts, restart etcd on all of them at the"
                            + " same moment; clients wait for some seconds");
        }
        return new HostProblem(
                "%s refuses %s (%s): the other members would refuse it after a restart"
                        .formatted(other, shown(PEER + "cert-file"), refusal.why()),
                refusal.cause() == PeerHandshake.Cause.CLOSED
                        ? "see the reason on "
                                + other
                                + ": journalctl -u etcd | grep 'rejected connection'"
                        : TO_RENEW);
    }

    /**
     * The other members as this one knows them; empty where it cannot be asked, which other checks
     * report.
     */
    private List<ListedMember> others(MemberAccessByHost connections)
            throws Failure, InterruptedException {
        try (EtcdClient rpc = MemberConnector.open(host, connections)) {
            long own = rpc.status().id();
            return rpc.members().stream().filter(m -> m.id() != own).toList();
        } catch (Failure silent) {
            if (silent.kind() == Failure.Kind.UNREACHABLE) {
                throw silent;
            }
            return List.of();
        }
    }

    private String shown(String name) {
        return path(name).orElse(name);
    }

    private Optional<PemReader> read(String name) throws Failure, InterruptedException {
        Optional<String> path = path(name);
        Optional<byte[]> text = path.isEmpty() ? Optional.empty() : host.read(path.get(), LARGEST);
        return text.map(bytes -> new PemReader(path.orElseThrow(), bytes));
    }

    private Optional<String> path(String name) {
        return config.value(name)
                .filter(path -> !path.isEmpty() && RestartHindrances.isWhole(path))
                .map(process::absolute);
    }
}
