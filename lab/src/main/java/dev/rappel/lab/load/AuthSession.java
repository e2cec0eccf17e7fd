package dev.rappel.lab.load;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls with an auth token, if there is a login. A member forgets its tokens when it restarts, so a call whose
 * token is rejected is repeated once with a new one, as in etcd's own client.
 */
final class AuthSession {
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final Channel channel;
    private final Optional<EtcdLogin> login;
    private @Nullable CompletableFuture<Channel> current;

    AuthSession(Channel channel, Optional<EtcdLogin> login) {
        this.channel = channel;
        this.login = login;
    }

    <A> CompletableFuture<A> call(Duration deadline, Function<Channel, CompletableFuture<A>> call) {
        if (login.isEmpty()) {
            return call.apply(channel);
        }
        CompletableFuture<Channel> used = authenticated(null, deadline);
        return used.thenCompose(call)
                .exceptionallyCompose(error -> isTokenRejected(error)
                        ? authenticated(used, deadline).thenCompose(call)
                        : CompletableFuture.failedFuture(error));
    }

    <A> A callBlocking(Duration deadline, Function<Channel, A> call) {
        if (login.isEmpty()) {
            return call.apply(channel);
        }
        CompletableFuture<Channel> used = authenticated(null, deadline);
        try {
            return call.apply(await(used));
        } catch (RuntimeException e) {
            if (!isTokenRejected(e)) {
                throw e;
            }
            return call.apply(await(authenticated(used, deadline)));
        }
    }

    /** Returns a channel with a token. Concurrent callers share one login, which costs the member a bcrypt hash. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized CompletableFuture<Channel> authenticated(
            @Nullable CompletableFuture<Channel> rejected, Duration deadline) {
        if (current == null || current == rejected || current.isCompletedExceptionally()) {
            UnaryResponse<AuthenticateResponse> response = new UnaryResponse<>();
            AuthGrpc.newStub(channel)
                    .withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS)
                    .authenticate(
                            AuthenticateRequest.newBuilder()
                                    .setName(login.orElseThrow().user())
                                    .setPassword(login.orElseThrow().password())
                                    .build(),
                            response);
            current = response.future().thenApply(this::withToken);
        }
        return current;
    }

    private Channel withToken(AuthenticateResponse response) {
        Metadata headers = new Metadata();
        headers.put(TOKEN, response.getToken());
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static Channel await(CompletableFuture<Channel> channel) {
        try {
            return channel.join();
        } catch (CompletionException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    /** etcd reports an unknown token as UNAUTHENTICATED, and one of an old auth revision as INVALID_ARGUMENT. */
    private static boolean isTokenRejected(Throwable error) {
        Status.Code code = Status.fromThrowable(error).getCode();
        return code == Status.Code.UNAUTHENTICATED || code == Status.Code.INVALID_ARGUMENT;
    }
}
