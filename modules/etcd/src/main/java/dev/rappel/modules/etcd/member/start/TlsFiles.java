package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.config.UnitCredentials;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFault;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import dev.rappel.modules.etcd.format.tls.Validity;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.discovery.EtcdProcess;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.peer.PeerHandshake;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The certificates, keys and CAs that a member would load at its next start, and what is wrong with them. */
public final class TlsFiles {

    private static final String CHANGED_SINCE = ScriptFactory.text(TlsFiles.class, "changed-since.sh");

    private final MemberStart start;
    private final MemberTls tls;
    private final List<TlsFault> faults;

    private TlsFiles(MemberStart start, MemberTls tls) {
        this.start = start;
        this.tls = tls;
        this.faults = tls.faults(Instant.now(), start.option("cipher-suites"));
    }

    public static TlsFiles load(HostAccess host, MemberStart start) throws Failure, InterruptedException {
        return new TlsFiles(start, MemberTls.read(HostTls.source(host, start::file)));
    }

    static List<String> paths(MemberStart start) {
        return MemberTls.fileOptions().stream()
                .flatMap(name -> start.file(name).stream())
                .distinct()
                .toList();
    }

    /** Returns the {@link #paths} without the sources of credentials, which systemd reads as root. */
    static List<String> openedByMember(MemberStart start) {
        UnitCredentials credentials = start.member().credentials();
        return MemberTls.fileOptions().stream()
                .filter(name -> start.option(name).filter(credentials::isCopy).isEmpty())
                .flatMap(name -> start.file(name).stream())
                .distinct()
                .toList();
    }

    static List<String> paths(MemberStart start, TlsSide side) {
        return side.fileOptions().stream()
                .flatMap(name -> start.file(name).stream())
                .toList();
    }

    /** Returns the files that a pod is to load from where the host provides none. */
    static List<String> outsideMounts(MemberStart start) {
        return !(start.member().deployment() instanceof Deployment.Pod) || start.isUnchanged()
                ? List.of()
                : MemberTls.fileOptions().stream()
                        .filter(name -> start.file(name).isEmpty())
                        .flatMap(name -> start.option(name).stream())
                        .distinct()
                        .toList();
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
                || MemberTls.fileOptions().stream()
                        .allMatch(name -> start.config().value(name).orElse("").equals(running.getOrDefault(name, "")));
        return sameNames && probe.lines(changeQuery(start)).isEmpty();
    }

    /** Returns the certificate that the member serves to its peers, and the CAs with which it verifies them. */
    public Optional<PeerHandshake> serving() {
        return handshake(TlsRole.SERVES_PEERS);
    }

    /** Like {@link #serving}, for the connections that it opens. */
    Optional<PeerHandshake> dialing() {
        return handshake(TlsRole.DIALS_PEERS);
    }

    private Optional<PeerHandshake> handshake(TlsRole role) {
        List<X509Certificate> valid = tls.cas(TlsSide.PEER).stream()
                .filter(ca -> peersVerify() && !Validity.hasExpired(ca, Instant.now()))
                .toList();
        return PeerHandshake.of(tls, role).map(handshake -> handshake.withTrustedCas(valid));
    }

    private boolean peersVerify() {
        return start.occasion() != Occasion.RESTORE
                || (start.has(MemberStart.Trait.WITH_PEERS) && start.usesTls("listen-peer-urls"));
    }

    /** Returns the faults with which the member would not start, or would accept no connection. */
    List<TlsFault> unusable() {
        return faults.stream().filter(this::isFatal).toList();
    }

    /** Returns the faults that cost the member only some clients or CAs, or a later version. */
    List<TlsFault> drawbacks() {
        return faults.stream()
                .filter(fault -> !isFatal(fault) && !isOfDate(fault))
                .toList();
    }

    private boolean isFatal(TlsFault fault) {
        return switch (fault.kind()) {
            case UNUSABLE -> true;
            case NEGATIVE_SERIAL ->
                start.version()
                        .filter(EtcdVersions.REJECTS_NEGATIVE_SERIAL::includes)
                        .isPresent();
            case UNSUITED_KEY ->
                start.usesTls(fault.side().listenOption())
                        && (start.option("tls-max-version").equals(Optional.of("TLS1.2"))
                                || start.version()
                                        .filter(EtcdVersions.NO_TLS_13::includes)
                                        .isPresent());
            case PARTLY_SKIPPED, EXPIRED, NOT_YET_VALID -> false;
        };
    }

    private static boolean isOfDate(TlsFault fault) {
        return fault.kind() == TlsFault.Kind.EXPIRED || fault.kind() == TlsFault.Kind.NOT_YET_VALID;
    }

    /** Returns the expired files that would keep the member from its peers, or a restore from being verified. */
    List<HostProblem> expired() {
        boolean verifiesRestore = start.occasion() == Occasion.RESTORE && start.usesTls("listen-client-urls");
        return faults.stream()
                .filter(fault -> fault.kind() == TlsFault.Kind.EXPIRED)
                .filter(fault -> fault.side() == TlsSide.PEER
                        ? peersVerify()
                        : verifiesRestore && fault.option().equals(TlsRole.SERVES_CLIENTS.certificateOption()))
                .map(TlsFiles::describeExpiry)
                .toList();
    }

    private static HostProblem describeExpiry(TlsFault fault) {
        if (fault.isOfCaFile()) {
            return new HostProblem(
                    fault.what() + ": after a restart the member would not trust any peer", fault.help());
        }
        String verifiers = fault.side() == TlsSide.PEER ? "the other members" : "clients";
        return new HostProblem(
                fault.what() + ": " + verifiers + " would reject it after a restart",
                "renew it; the member reloads it without a restart");
    }
}
