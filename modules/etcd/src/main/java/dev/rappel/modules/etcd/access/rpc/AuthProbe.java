package dev.rappel.modules.etcd.access.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.rappel.engine.text.Failure;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;

/** Determines whether authentication is enabled, without credentials where possible. */
record AuthProbe(GrpcConnection connection, boolean tls) {

    AuthStatus answer() throws InterruptedException {
        try {
            Empty answer = connection.invoke(
                    "report whether authentication is enabled",
                    MissingJetcdCalls.AUTH_STATUS,
                    EtcdClient.CALL_TIMEOUT,
                    Empty.getDefaultInstance());
            return MissingJetcdCalls.isAuthEnabled(answer) ? AuthStatus.ON : AuthStatus.OFF;
        } catch (Failure e) {
            return e.is(RpcReason.UNIMPLEMENTED) ? byRead() : fromFailure(e);
        }
    }

    /**
     * Infers the authentication status from an unauthenticated read. This is the fallback for 3.4, which has no
     * AuthStatus call.
     */
    private AuthStatus byRead() throws InterruptedException {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("rappel"))
                .setSerializable(true)
                .build();
        try {
            var _ = connection.askAnonymously(
                    "answer a read", KVGrpc::newBlockingStub, EtcdClient.CALL_TIMEOUT, stub -> stub.range(request));
            return tls ? byLogin() : AuthStatus.OFF;
        } catch (Failure e) {
            return fromFailure(e);
        }
    }

    /** A client certificate can stand for a user, so that no read is anonymous. Only a login shows the difference. */
    private AuthStatus byLogin() throws InterruptedException {
        try {
            var _ = connection.askAnonymously(
                    "answer a login",
                    AuthGrpc::newBlockingStub,
                    EtcdClient.CALL_TIMEOUT,
                    stub -> stub.authenticate(AuthenticateRequest.getDefaultInstance()));
            return AuthStatus.ON;
        } catch (Failure e) {
            return e.is(EtcdError.AUTH_NOT_ENABLED) ? AuthStatus.OFF : fromFailure(e);
        }
    }

    /**
     * Infers the authentication status from a failed call. etcd rejects a user only when authentication is enabled.
     */
    private static AuthStatus fromFailure(Failure failure) {
        boolean rejected = failure.is(RpcReason.ACCESS_DENIED)
                || (failure.reason() instanceof EtcdError error && error.isAuthRejection());
        return rejected ? AuthStatus.ON : AuthStatus.UNKNOWN;
    }
}
