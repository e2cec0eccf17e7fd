package dev.rappel.modules.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Failure;
import io.grpc.Status;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice names variables that the shipped playbooks take. */
final class RpcFailureExplainerTest {
    static Failure explain(Status status) {
        Endpoint endpoint = new Endpoint("127.0.0.1", 2379, "127.0.0.1", Optional.empty(), Optional.empty());
        return new RpcFailureExplainer("h1", endpoint)
                .of("report its status", status.asRuntimeException(), Optional.empty());
    }

    private static String help(Status status) {
        return explain(status).help();
    }

    private static String helpAfter(String alert) {
        return help(Status.UNAVAILABLE.withCause(new SSLHandshakeException(alert)));
    }

    @Test
    void a_missing_client_certificate_points_to_its_variables() {
        assertThat(helpAfter("Received fatal alert: certificate_required"))
                .contains("etcd_client_cert ", "etcd_client_key ");
        assertThat(helpAfter("PKIX path building failed")).contains("etcd_client_cacert");
    }

    /** The member's complaint about the client's certificate is not about its own. */
    @Test
    void a_rejected_client_certificate_is_named() {
        assertThat(helpAfter("(certificate_expired) Received fatal alert: certificate_expired"))
                .startsWith("renew the file in etcd_client_cert");
        assertThat(helpAfter("(unknown_ca) Received fatal alert: unknown_ca")).startsWith("set etcd_client_cert ");
    }

    @Test
    void missing_credentials_point_to_their_variables() {
        assertThat(help(Status.INVALID_ARGUMENT.withDescription("etcdserver: user name is empty")))
                .contains("etcd_auth_user", "etcd_auth_password");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "UNAVAILABLE; etcdserver: no leader; NO_LEADER",
                "UNAVAILABLE; etcdserver: request timed out, possibly due to connection lost; REQUEST_TIMED_OUT",
                "UNAVAILABLE; etcdserver: rpc not supported for learner; NOT_SUPPORTED_FOR_LEARNER",
                "FAILED_PRECONDITION; etcdserver: can only promote a learner member which is in sync with leader;"
                        + " LEARNER_NOT_READY",
                "FAILED_PRECONDITION; etcdserver: can only promote a learner member; OTHER",
                "PERMISSION_DENIED; etcdserver: permission denied; PERMISSION_DENIED",
                "RESOURCE_EXHAUSTED; etcdserver: mvcc: database space exceeded; NO_SPACE",
                "OUT_OF_RANGE; etcdserver: mvcc: required revision has been compacted; COMPACTED",
            })
    void etcd_errors_get_their_reason(Status.Code code, String description, EtcdError expected) {
        assertThat(explain(code.toStatus().withDescription(description)).reason())
                .isEqualTo(expected);
    }

    @Test
    void transport_errors_get_their_reason_and_anything_else_is_unknown() {
        assertThat(explain(Status.DEADLINE_EXCEEDED).reason()).isEqualTo(RpcReason.TIMEOUT);
        assertThat(explain(Status.UNAVAILABLE).reason()).isEqualTo(RpcReason.CONNECTION_CLOSED);
        assertThat(explain(Status.UNAVAILABLE.withCause(new SSLHandshakeException("bad_certificate")))
                        .reason())
                .isEqualTo(RpcReason.TLS);
        assertThat(explain(Status.UNAVAILABLE.withCause(new SslHandshakeTimeoutException("10 s")))
                        .reason())
                .isEqualTo(RpcReason.TIMEOUT);
        assertThat(explain(Status.UNKNOWN.withDescription("open /var/lib/etcd: permission denied"))
                        .reason())
                .isEqualTo(Failure.Reason.UNKNOWN);
    }
}
