package dev.rappel.modules.etcd.host.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.platform.PemReader;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.config.UnitCredentials;
import dev.rappel.modules.etcd.host.member.EtcdProcess;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.Member;
import dev.rappel.modules.etcd.host.peer.PeerHandshake;
import dev.rappel.modules.etcd.probe.Deployment;
import dev.rappel.modules.tls.KeyPairCheck;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The certificates, keys and CAs that a member would load at its next start, and what is wrong with them. */
public final class TlsFiles {
    static final String PEER = "peer-";

    /** The option prefix of the key pair for outgoing connections, since 3.5 (client/pkg/transport/listener.go). */
    private static final String AS_CLIENT = "client-";

    private static final String CHANGED_SINCE = ScriptFactory.text(TlsFiles.class, "changed-since.sh");

    private final HostAccess host;
    private final MemberStart start;
    private final List<Unusable> unusable = new ArrayList<>();
    private final List<HostProblem> expired = new ArrayList<>();
    private Optional<PeerHandshake> serving = Optional.empty();
    private Optional<PeerHandshake> dialing = Optional.empty();

    record Unusable(String path, HostProblem problem) {}

    private TlsFiles(HostAccess host, MemberStart start) {
        this.host = host;
        this.start = start;
    }

    public static TlsFiles load(HostAccess host, MemberStart start) throws Failure, InterruptedException {
        TlsFiles files = new TlsFiles(host, start);
        // A restore cannot be verified through an expired certificate.
        var _ = files.pair("", start.occasion() == Occasion.RESTORE && start.usesTls("listen-client-urls"));
        var _ = files.pair(AS_CLIENT, false);
        var _ = files.certificates(files.read("trusted-ca-file"));
        boolean peersVerify = start.occasion() != Occasion.RESTORE
                || (start.has(MemberStart.Trait.WITH_PEERS) && start.usesTls("listen-peer-urls"));
        Optional<PeerHandshake> serving = files.pair(PEER, peersVerify);
        Optional<PeerHandshake> dialing =
                start.file(PEER + AS_CLIENT + "cert-file").isPresent()
                        ? files.pair(PEER + AS_CLIENT, peersVerify)
                        : serving;
        List<X509Certificate> trusted = peersVerify ? files.validCas() : List.of();
        files.serving = serving.map(pair -> pair.withTrustedCas(trusted));
        files.dialing = dialing.map(pair -> pair.withTrustedCas(trusted));
        return files;
    }

    static List<String> paths(MemberStart start) {
        return Stream.concat(paths(start, "").stream(), paths(start, PEER).stream())
                .distinct()
                .toList();
    }

    /** Returns the {@link #paths} without the sources of credentials, which systemd reads as root. */
    static List<String> openedByMember(MemberStart start) {
        UnitCredentials credentials = start.member().credentials();
        return Stream.concat(options(""), options(PEER))
                .filter(name -> start.option(name).filter(credentials::isCopy).isEmpty())
                .flatMap(name -> start.file(name).stream())
                .distinct()
                .toList();
    }

    static List<String> paths(MemberStart start, String side) {
        return options(side).flatMap(name -> start.file(name).stream()).toList();
    }

    /** Returns the files that a pod is to load from where the host provides none. */
    static List<String> outsideMounts(MemberStart start) {
        return !(start.member().deployment() instanceof Deployment.Pod) || start.isUnchanged()
                ? List.of()
                : Stream.concat(options(""), options(PEER))
                        .filter(name -> start.file(name).isEmpty())
                        .flatMap(name -> start.option(name).stream())
                        .distinct()
                        .toList();
    }

    private static Stream<String> options(String side) {
        return Stream.of("cert-file", "key-file", "trusted-ca-file", AS_CLIENT + "cert-file", AS_CLIENT + "key-file")
                .map(side::concat);
    }

    /** Returns the query of {@link #areLoaded}. */
    static List<SafetyQuery> changeQuery(MemberStart start) {
        return start
                .member()
                .process()
                .filter(_ -> !paths(start).isEmpty())
                .map(process -> SafetyQuery.of(
                        "the member's TLS files",
                        CHANGED_SINCE,
                        Stream.concat(Stream.of(Long.toString((long) process.started())), paths(start).stream())
                                .toArray(String[]::new)))
                .stream()
                .toList();
    }

    /** Whether the process that serves now has started with these very files. */
    static boolean areLoaded(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Member member = start.member();
        if (!member.isRunning()) {
            return false;
        }
        EtcdProcess process = member.process().orElseThrow();
        Map<String, String> running = process.options();
        boolean sameNames = !member.runsOldConfig()
                || Stream.concat(options(""), options(PEER))
                        .allMatch(name -> start.config().value(name).orElse("").equals(running.getOrDefault(name, "")));
        return sameNames && probe.lines(changeQuery(start)).isEmpty();
    }

    /** Returns the certificate that the member serves to its peers, and the CAs with which it verifies them. */
    public Optional<PeerHandshake> serving() {
        return serving;
    }

    /** Like {@link #serving}, for the connections that it opens. */
    Optional<PeerHandshake> dialing() {
        return dialing;
    }

    List<Unusable> unusable() {
        return unusable;
    }

    List<HostProblem> expired() {
        return expired;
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
            unusable.add(new Unusable(
                    key.get().name(),
                    new HostProblem(
                            key.get().name()
                                    + " does not match the certificate "
                                    + cert.orElseThrow().name()
                                    + ", so etcd would not start",
                            "install a matching certificate and key")));
        } catch (Failure invalid) {
            unusable.add(new Unusable(key.get().name(), describe(invalid)));
        }
        return Optional.empty();
    }

    private void checkExpiry(String path, X509Certificate certificate, String verifiers) {
        Instant end = certificate.getNotAfter().toInstant();
        if (end.isBefore(Instant.now())) {
            expired.add(new HostProblem(
                    path + " expired on " + end + ": " + verifiers + " would reject it after a restart",
                    "renew it; the member reloads it without a restart"));
        }
    }

    private List<X509Certificate> certificates(Optional<PemReader> file) {
        try {
            return file.isEmpty() ? List.of() : file.get().certificates();
        } catch (Failure invalid) {
            unusable.add(new Unusable(file.orElseThrow().name(), describe(invalid)));
            return List.of();
        }
    }

    private static HostProblem describe(Failure why) {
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
            expired.add(new HostProblem(
                    "the CA in "
                            + file.orElseThrow().name()
                            + " expired on "
                            + all.getLast().getNotAfter().toInstant()
                            + ": after a restart the member would not trust any peer",
                    "run etcd-renew-certificates.yml to replace the CA"));
        }
        return valid;
    }

    private Optional<PemReader> read(String name) throws Failure, InterruptedException {
        Optional<String> path = start.file(name);
        Optional<byte[]> text = path.isEmpty() ? Optional.empty() : host.read(path.get(), PemReader.MAX_FILE_BYTES);
        return text.map(bytes -> new PemReader(path.orElseThrow(), bytes));
    }
}
