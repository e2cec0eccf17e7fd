package dev.rappel.modules.etcd.job.urls;

import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Failures;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.format.tls.TlsFile;
import dev.rappel.modules.tls.CertificateNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells the operator what clients lose when a member closes plain HTTP. */
final class ClosingNotice {
    private static final NoteKind UNCOVERED_NAME = new NoteKind("etcd-tls-uncovered-name");

    private ClosingNotice() {}

    static String of(MemberUrls member) throws Failure, InterruptedException {
        List<String> lines = new ArrayList<>();
        List<Endpoint.Url> plain =
                member.clientListeners().stream().filter(url -> !url.tls()).toList();
        if (!plain.isEmpty()) {
            lines.add("closes " + MemberUrls.written(plain) + ", also for /health and /metrics");
        }
        List<Endpoint.Url> metrics = member.urls(MemberUrls.LISTEN_METRICS).stream()
                .filter(Endpoint.Url::tls)
                .toList();
        if (!metrics.isEmpty() && !member.has("trusted-ca-file")) {
            lines.add("the metrics at " + MemberUrls.written(metrics) + " will need a client certificate too");
        }
        lines.add(connectedClients(member));
        return String.join("; ", lines);
    }

    /** Returns a note for each plain listener that its certificate does not cover. */
    static Notices uncoveredNames(MemberUrls member) throws Failure, InterruptedException {
        Optional<TlsFile> certificate = member.pem("cert-file");
        if (certificate.isEmpty()) {
            return Notices.NONE;
        }
        CertificateNames names = CertificateNames.of(certificate.get().chain().getFirst());
        return Notices.of(member.clientListeners().stream()
                .filter(url -> !url.tls())
                .map(url -> url.host().matches("[0:.]+") ? "127.0.0.1" : url.host())
                .filter(name -> !names.has(name))
                .map(name -> UNCOVERED_NAME.of(
                        "its certificate is not valid for " + name + ", so clients must use another name"))
                .toList());
    }

    private static String connectedClients(MemberUrls member) throws Failure, InterruptedException {
        String[] ports = member.clientListeners().stream()
                .map(url -> Integer.toString(url.port()))
                .distinct()
                .toArray(String[]::new);
        List<String> clients;
        try {
            clients = SafetyQuery.of(
                            "which clients are connected",
                            ScriptFactory.text(ClosingNotice.class, "connected.sh"),
                            ports)
                    .lines(member.host());
        } catch (Failure unknown) {
            Failures.throwIfUnreachable(unknown);
            return unknown.getMessage() + "; clients are locked out unless they use TLS and a client certificate";
        }
        List<String> addresses = clients.stream()
                .map(address -> address.replaceAll("[\\[\\]]|::ffff:", ""))
                .distinct()
                .sorted()
                .toList();
        return addresses.isEmpty()
                ? "no client is connected now"
                : "connected now, and locked out unless they use TLS and a client certificate: "
                        + String.join(", ", addresses);
    }
}
