package dev.rappel.modules.etcd.cluster;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The TLS files that a running member uses to connect to its peers.
 *
 * @param trustedCa empty if the member has none, as with {@code peer-auto-tls}
 */
public record PeerTlsFiles(String certificate, String key, Optional<String> trustedCa) {
    /** Reads the paths from the member's options; empty if it presents no certificate. */
    public static Optional<PeerTlsFiles> of(HostAccess host, String unit) throws Failure, InterruptedException {
        return of(RunningMemberOptions.of(
                host, unit, options -> of(options).map(PeerTlsFiles::all).orElse(List.of())));
    }

    private List<String> all() {
        return Stream.concat(Stream.of(certificate, key), trustedCa.stream()).toList();
    }

    private static Optional<PeerTlsFiles> of(RunningMemberOptions options) {
        String prefix = options.path("peer-client-cert-file").isPresent() ? "peer-client-" : "peer-";
        return options.path(prefix + "cert-file")
                .flatMap(certificate -> options.path(prefix + "key-file")
                        .map(key -> new PeerTlsFiles(certificate, key, options.path("peer-trusted-ca-file"))));
    }

    /** Whether a peer certificate file has changed since the member was started. */
    public static boolean isCertificateNewerThanProcess(HostAccess host, String unit)
            throws Failure, InterruptedException {
        RunningMemberOptions options = RunningMemberOptions.of(host, unit);
        String startTicks = options.process().substring(options.process().indexOf(' ') + 1);
        Stream<String> files =
                Stream.of("peer-cert-file", "peer-client-cert-file").flatMap(option -> options.path(option).stream());
        return SafetyQuery.of(
                        "the age of the peer certificate",
                        ScriptFactory.text(PeerTlsFiles.class, "newer.sh"),
                        Stream.concat(Stream.of(startTicks), files).toArray(String[]::new))
                .lines(host)
                .contains("newer");
    }
}
