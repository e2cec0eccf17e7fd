package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Converts a gRPC error into a failure with a typed reason and a readable message. */
record RpcFailureExplainer(String host, Endpoint endpoint) {
    /** The prefix of Java's message for an expired certificate. */
    private static final String EXPIRED = "NotAfter:";

    String member() {
        return "etcd on " + host + " (" + endpoint.url() + ")";
    }

    /**
     * Converts the error of a call.
     *
     * @param action the action, to follow {@code did not}, such as {@code report its status}
     * @param connectFailure the failure to connect, if any
     */
    Failure of(String action, StatusRuntimeException thrown, Optional<Failure> connectFailure) {
        Status.Code code = thrown.getStatus().getCode();
        String what = member() + " did not " + action;
        if (connectFailure.isPresent() && code == Status.Code.UNAVAILABLE) {
            return unreachable(action, connectFailure.get());
        }
        Optional<Throwable> tls = tls(thrown);
        if (tls.isPresent()) {
            return Failure.of(Failure.Kind.FAILED, what)
                    .reason(tls.get() instanceof SslHandshakeTimeoutException ? RpcReason.TIMEOUT : RpcReason.TLS)
                    .why("TLS: " + tlsReason(tls.get()))
                    .help(tlsHelp(tls.get()))
                    .cause(thrown);
        }
        String description =
                Optional.ofNullable(thrown.getStatus().getDescription()).orElse("");
        Failure.Reason reason = reason(code, description);
        Failure explained = switch (code) {
            case DEADLINE_EXCEEDED ->
                Failure.of(Failure.Kind.FAILED, what)
                        .why("timed out")
                        .help("check that the cluster has a leader, and inspect the member's journal")
                        .cause(thrown);
            case UNAVAILABLE ->
                Failure.of(Failure.Kind.FAILED, what)
                        .why(
                                description.isEmpty() || description.contains("io exception")
                                        ? "the connection was closed" + causeSuffix(thrown)
                                        : description)
                        .help(
                                endpoint.tls().isPresent()
                                        ? "check in the member's journal that it is running and accepts the client"
                                                + " certificate"
                                        : "check whether the member is running, and whether it requires TLS")
                        .cause(thrown);
            case UNAUTHENTICATED, PERMISSION_DENIED ->
                Failure.of(Failure.Kind.REFUSED, what)
                        .why(description)
                        .help(AuthStatus.CREDENTIALS_HELP)
                        .cause(thrown);
            default -> {
                Failure failure = Failure.of(Failure.Kind.FAILED, what)
                        .why(description.isEmpty() ? codeName(code) : description)
                        .cause(thrown);
                yield reason.equals(EtcdError.USER_EMPTY)
                        ? failure.help("authentication is enabled: " + AuthStatus.CREDENTIALS_HELP)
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
                description.equals("context deadline exceeded") ? RpcReason.TIMEOUT : Failure.Reason.UNKNOWN;
            default -> Failure.Reason.UNKNOWN;
        };
    }

    /**
     * Reports a failure to connect. Only a lost SSH connection makes the host unreachable; a
     * stopped member is an ordinary failure.
     */
    Failure unreachable(String action, Failure cause) {
        Failure.Kind kind = cause.kind() == Failure.Kind.UNREACHABLE ? cause.kind() : Failure.Kind.FAILED;
        return Failure.of(kind, member() + " did not " + action)
                .why(cause.getMessage())
                .help("check the unit name, and that the member is running: systemctl status")
                .evidence(cause.evidence())
                .cause(cause);
    }

    private static String codeName(Status.Code code) {
        return code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String causeSuffix(Throwable thrown) {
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
        if (message.contains("unable to find valid certification path") || message.contains("PKIX path")) {
            return "the member's certificate is signed by an untrusted CA";
        } else if (message.contains("not an SSL/TLS record")) {
            return "the member does not use TLS";
        } else if (message.startsWith(EXPIRED)) {
            return "the member's certificate has expired:" + message.substring(EXPIRED.length());
        } else if (message.contains("alert: certificate_expired")) {
            return "the client's certificate has expired";
        } else if (message.contains("alert: unknown_ca")) {
            return "the member does not trust the CA of the client's certificate";
        } else if (message.contains("handshake timed out")) {
            return "the member accepts connections, but does not respond";
        }
        return message;
    }

    private String tlsHelp(Throwable tls) {
        String message = String.valueOf(tls.getMessage());
        if (message.contains("alert: certificate_expired")) {
            return "renew the file in etcd_client_cert, or the member's cert-file if that is not set";
        } else if (message.contains("No subject alternative") || message.contains("No name matching")) {
            return "set etcd_endpoint to a name that its certificate is valid for; if clients use this one, renew the certificate instead";
        } else if (message.contains("bad_certificate")
                || message.contains("certificate_required")
                || message.contains("alert: unknown_ca")) {
            return "set etcd_client_cert and etcd_client_key to a certificate signed by the member's trusted-ca-file,"
                    + " and its key";
        } else if (message.contains("not an SSL/TLS record")) {
            return "set etcd_endpoint to an http:// URL";
        } else if (message.startsWith(EXPIRED)) {
            return "renew the member's cert-file";
        } else if (message.contains("handshake timed out")) {
            return "check the member's journal and the host's load; the process may be hung";
        }
        return "set etcd_client_cacert to the CA that signed the member's certificate";
    }
}
