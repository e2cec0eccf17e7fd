package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Countdown;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * How a connection gets its token.
 *
 * @param timeout for a member that answers, but is slow to log the user in
 * @param atVoter gets a new token elsewhere, because a learner accepts tokens but issues none
 */
public record Login(
        EtcdCredentials credentials,
        Duration timeout,
        TokenCache tokens,
        Optional<Parallel.Piece<Optional<Value.Secret>>> atVoter) {

    /** With this header, a member without a leader fails a call at once (server/etcdserver/api/v3rpc/interceptor.go). */
    private static final Metadata.Key<String> REQUIRE_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);

    private static final Duration RETRY_DELAY = Duration.ofMillis(200);

    TokenCache.Session session(GrpcConnection connection) throws Failure, InterruptedException {
        return tokens.get(() -> logIn(connection));
    }

    private Optional<Value.Secret> logIn(GrpcConnection connection) throws Failure, InterruptedException {
        try {
            return Optional.of(authenticatePatiently(connection));
        } catch (Failure failure) {
            if (failure.is(EtcdError.AUTH_NOT_ENABLED)) {
                return Optional.empty();
            } else if (failure.is(EtcdError.NOT_SUPPORTED_FOR_LEARNER) && atVoter.isPresent()) {
                return atVoter.get().run();
            }
            throw failure.is(EtcdError.AUTH_FAILED) ? failure.help(AuthStatus.CREDENTIALS_HELP) : failure;
        }
    }

    private Value.Secret authenticatePatiently(GrpcConnection connection) throws Failure, InterruptedException {
        Countdown time = Countdown.realTime(timeout);
        Duration deadline = Collections.min(List.of(timeout, EtcdClient.CALL_TIMEOUT));
        while (true) {
            try {
                return authenticate(connection, deadline);
            } catch (Failure failure) {
                // A member that is silent or has no leader fails any call, so the timeout is a finding about it.
                if (!isTimeout(failure) || !answersWithLeader(connection)) {
                    throw failure;
                }
                if (time.isOver()) {
                    throw failure.reason(RpcReason.SLOW_LOGIN)
                            .why("the member answers and has a leader, but the login took more than "
                                    + timeout.toSeconds() + "s")
                            .help("raise etcd_login_timeout, or wait until the member's host is less busy");
                }
            }
            Thread.sleep(RETRY_DELAY);
            // Each attempt costs the member as much as the first, so the next one gets all the time that is left.
            deadline = Collections.max(List.of(time.remaining(), RETRY_DELAY));
        }
    }

    private Value.Secret authenticate(GrpcConnection connection, Duration deadline)
            throws Failure, InterruptedException {
        AuthenticateRequest request = AuthenticateRequest.newBuilder()
                .setName(credentials.user())
                .setPassword(EtcdCredentials.reveal(credentials.password()))
                .build();
        return connection.askAnonymously(
                "authenticate the user " + credentials.user(),
                AuthGrpc::newBlockingStub,
                deadline,
                stub -> new Value.Secret(
                        new Value.Text(stub.authenticate(request).getToken())));
    }

    private static boolean isTimeout(Failure failure) {
        return failure.is(RpcReason.TIMEOUT) || failure.is(EtcdError.REQUEST_TIMED_OUT);
    }

    /** A rejection for lack of a user is an answer too. */
    private static boolean answersWithLeader(GrpcConnection connection) throws InterruptedException {
        Metadata headers = new Metadata();
        headers.put(REQUIRE_LEADER, "true");
        try {
            var _ = connection.askAnonymously(
                    "report its status",
                    MaintenanceGrpc::newBlockingStub,
                    EtcdClient.CALL_TIMEOUT,
                    stub -> stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .status(StatusRequest.getDefaultInstance()));
            return true;
        } catch (Failure failure) {
            return failure.reason() instanceof EtcdError error && error.isAuthRejection();
        }
    }
}
