package dev.rappel.modules.etcd.rpc;

import dev.rappel.engine.text.Failure;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Turns the error of a call into a failure: a typed reason for code, and text for people. */
final class RpcFailureExplainer {
    /** The beginning of Java's message for a certificate that is too old. */
    private static final String EXPIRED = "NotAfter:";

    private final String host;
    private final Endpoint endpoint;

    RpcFailureExplainer(String host, Endpoint endpoint) {
        this.host = host;
        this.endpoint = endpoint;
    }

    String member() {
        return "etcd on " + host + " (" + endpoint.url() + ")";
    }

    /**
     * @param asked what was asked for, after {@code did not}: {@code tell its status}
     * @param trouble why the connection could not be made, where that is so
     */
    Failure of(String asked, StatusRuntimeException thrown, Optional<Failure> trouble) {
        Status.Code code = thrown.getStatus().getCode();
        String what = member() + " did not " + asked;
        if (trouble.isPresent() && code == Status.Code.UNAVAILABLE) {
            return unreachable(asked, trouble.get());
        }
        Optional<Throwable> tls = tls(thrown);
        if (tls.isPresent()) {
            return Failure.of(Failure.Kind.FAILED, what)
                    .reason(
                            tls.get() instanceof SslHandshakeTimeoutException
                                    ? RpcReason.TIMEOUT
                                    : RpcReason.TLS)
                    .why("TLS: " + tlsReason(tls.get()))
                    .help(tlsHelp(tls.get()))
                    .cause(thrown);
        }
        String said = Optional.ofNullable(thrown.getStatus().getDescription()).orElse("");
        Failure.Reason reason = reason(code, said);
        Failure explained =
                switch (code) {
                    case DEADLINE_EXCEEDED ->
                            Failure.of(Failure.Kind.FAILED, what)
                                    .why("no answer in time")
                                    .help(
                                            "check whether the cluster has a leader, and the member's"
                                                    + " journal")
                                    .cause(thrown);
                    case UNAVAILABLE ->
                            Failure.of(Failure.Kind.FAILED, what)
                                    .why(
                                            said.isEmpty() || said.contains("io exception")
                                                    ? "the connection ended" + underneath(thrown)
                                                    : said)
                                    .help(
                                            endpoint.tls().isPresent()
                                                    ? "check whether the member runs and accepts the"
                                                            + " client's"
                                                            + " certificate: its journal tells"
                                                    : "check whether the member runs, and whether it"
                                                            + " asks for TLS")
                                    .cause(thrown);
                    case UNAUTHENTICATED, PERMISSION_DENIED ->
                            Failure.of(Failure.Kind.REFUSED, what)
                                    .why(said)
                                    .help(AuthStatus.TELL_WHO)
                                    .cause(thrown);
                    default -> {
                        Failure failure =
                                Failure.of(Failure.Kind.FAILED, what)
                                        .why(said.isEmpty() ? word(code) : said)
                                        .cause(thrown);
                        yield reason.equals(EtcdError.USER_EMPTY)
                                ? failure.help("authentication is on: " + AuthStatus.TELL_WHO)
                                : failure;
                    }
                };
        return explained.reason(reason);
    }

    private static Failure.Reason reason(Status.Code code, String description) {
        Optional<EtcdError> error = EtcdError.parse(description);
        if (error.isPresent()) {
            return error.get();
        }
        return switch (code) {
            case DEADLINE_EXCEEDED -> RpcReason.TIMEOUT;
            case UNAVAILABLE -> RpcReason.CONNECTION_CLOSED;
            case UNAUTHENTICATED, PERMISSION_DENIED -> RpcReason.ACCESS_DENIED;
            case UNIMPLEMENTED -> RpcReason.UNIMPLEMENTED;
            // Older servers report the caller's deadline this way when they notice it first.
            case UNKNOWN ->
                    description.equals("context deadline exceeded")
                            ? RpcReason.TIMEOUT
                            : Failure.Reason.UNKNOWN;
            default -> Failure.Reason.UNKNOWN;
        };
    }

    /** A host is lost only when the connection to it is; a member that is away is a finding. */
    Failure unreachable(String asked, Failure cause) {
        Failure.Kind kind =
                cause.kind() == Failure.Kind.UNREACHABLE ? cause.kind() : Failure.Kind.FAILED;
        return Failure.of(kind, member() + " did not " + asked)
                .why(cause.getMessage())
                .help("check whether the member runs: systemctl status, and its unit's name")
                .evidence(cause.evidence())
                .cause(cause);
    }

    private static String word(Status.Code code) {
        return code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String underneath(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return cause == null || cause.getMessage() == null ? "" : ": " + cause.getMessage();
    }

    private static Optional<Throwable> tls(Throwable thrown) {
        Optional<Throwable> found = Optional.empty();
        Throwable at = thrown;
        for (int depth = 0; at != null && depth < 10; depth++) {
            if (at instanceof SSLException || at instanceof CertificateException) {
                found = Optional.of(at);
            }
            at = at.getCause();
        }
        return found;
    }

    private static String tlsReason(Throwable tls) {
        String message = String.valueOf(tls.getMessage());
        if (message.contains("unable to find valid certification path")
                || message.contains("PKIX path")) {
            return "the member's certificate is from an authority that is not trusted here";
        } else if (message.contains("not an SSL/TLS record")) {
            return "the member answers without TLS";
        } else if (message.startsWith(EXPIRED)) {
            return "the member's certificate has expired:" + message.substring(EXPIRED.length());
        } else if (message.contains("alert: certificate_expired")) {
            return "the client's certificate has expired";
        } else if (message.contains("alert: unknown_ca")) {
            return "the member does not know the authority of the client's certificate";
        } else if (message.contains("handshake timed out")) {
            return "the member accepts connections, but does not answer";
        }
        return message;
    }

    private String tlsHelp(Throwable tls) {
        String message = String.valueOf(tls.getMessage());
        if (message.contains("alert: certificate_expired")) {
            return "renew it: the file that etcd_client_cert names, or the member's cert-file where"
                    + " it is not set";
        } else if (message.contains("No subject alternative")
                || message.contains("No name matching")) {
            return "reach it under a name of its certificate: set etcd_endpoint";
        } else if (message.contains("bad_certificate")
                || message.contains("certificate_required")
                || message.contains("alert: unknown_ca")) {
            return "set etcd_client_cert and etcd_client_key to those of a client that the member's"
                    + " trusted-ca-file knows";
        } else if (message.contains("not an SSL/TLS record")) {
            return "set etcd_endpoint, with http://";
        } else if (message.startsWith(EXPIRED)) {
            return "renew it: the file that its configuration names as cert-file";
        } else if (message.contains("handshake timed out")) {
            return "check whether it hangs: its journal, and the load of its host";
        }
        return "set etcd_client_cacert to the authority of the member's certificate";
    }
}
