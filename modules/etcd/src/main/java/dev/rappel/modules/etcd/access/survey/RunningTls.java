package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.tls.HostTls;
import dev.rappel.modules.etcd.format.tls.MemberTls;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.etcd.format.tls.TlsRole;
import dev.rappel.modules.etcd.format.tls.TlsSide;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the TLS files that a running member's options name. */
public final class RunningTls {
    private RunningTls() {}

    /** Reads the files with which it connects to its peers. A missing one counts as unusable. */
    public static MemberTls forDialingPeers(HostAccess host, String unit) throws Failure, InterruptedException {
        RunningMemberOptions running = RunningMemberOptions.of(
                host,
                unit,
                options -> dialingOptions(options).stream()
                        .flatMap(name -> options.path(name).stream())
                        .toList());
        MemberTls.Source files = HostTls.source(host, running::path);
        MemberTls.Source emptyIfMissing =
                option -> files.file(option).or(() -> running.path(option).map(path -> new TlsFile(path, "")));
        return MemberTls.read(emptyIfMissing.only(dialingOptions(running)::contains));
    }

    private static List<String> dialingOptions(RunningMemberOptions running) {
        TlsRole role =
                TlsRole.DIALS_PEERS.effective(option -> running.path(option).isPresent());
        return List.of(role.certificateOption(), role.keyOption(), TlsSide.PEER.caOption());
    }

    /** Reads the certificate that it shows to clients, and the CAs for theirs. */
    public static MemberTls forClients(HostAccess host, String unit) throws Failure, InterruptedException {
        RunningMemberOptions running = RunningMemberOptions.of(host, unit);
        return MemberTls.read(HostTls.source(host, running::path)
                .only(Set.of(TlsRole.SERVES_CLIENTS.certificateOption(), TlsSide.CLIENT.caOption())::contains));
    }

    /** Whether a peer certificate file has changed since the member was started. */
    public static boolean isPeerCertificateNewerThanProcess(HostAccess host, String unit)
            throws Failure, InterruptedException {
        RunningMemberOptions options = RunningMemberOptions.of(host, unit);
        String startTicks = options.process().substring(options.process().indexOf(' ') + 1);
        Stream<String> files = Stream.of(TlsRole.SERVES_PEERS, TlsRole.DIALS_PEERS)
                .flatMap(role -> options.path(role.certificateOption()).stream());
        return SafetyQuery.of(
                        "the age of the peer certificate",
                        ScriptFactory.text(RunningTls.class, "newer.sh"),
                        Stream.concat(Stream.of(startTicks), files).toArray(String[]::new))
                .lines(host)
                .contains("newer");
    }
}
