package dev.rappel.modules.etcd.rpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import dev.rappel.engine.text.Failure;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;

/** Whether authentication is on, found out without a user's name where possible. */
final class AuthProbe {
    private final GrpcConnection line;

    AuthProbe(GrpcConnection line) {
        this.line = line;
    }

    AuthStatus answer() throws InterruptedException {
        try {
            Empty answer =
                    line.ask(
                            "tell whether authentication is on",
                            MissingJetcdCalls.AUTH_STATUS,
                            EtcdClient.CALL,
                            Empty.getDefaultInstance());
            return MissingJetcdCalls.isAuthEnabled(answer) ? AuthStatus.ON : AuthStatus.OFF;
        } catch (Failure e) {
            return e.is(RpcReason.UNIMPLEMENTED) ? byRead() : said(e);
        }
    }

    /** 3.4 has no call for it: a read that nobody signed tells. */
    private AuthStatus byRead() throws InterruptedException {
        RangeRequest request =
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("rappel"))
                        .setSerializable(true)
                        .build();
        try {
            var _ =
                    line.askUnsigned(
                            "answer a read",
                            KVGrpc::newBlockingStub,
                            EtcdClient.CALL,
                            stub -> stub.range(request));
            return AuthStatus.OFF;
        } catch (Failure e) {
            return said(e);
        }
    }

    /** A user is looked for, and not found, only where there must be one. */
    private static AuthStatus said(Failure failure) {
        boolean rejected =
                failure.is(RpcReason.ACCESS_DENIED)
                        || (failure.reason() instanceof EtcdError error && error.isAuthRejection());
        return rejected ? AuthStatus.ON : AuthStatus.UNKNOWN;
    }
}
