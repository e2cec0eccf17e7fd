package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.text.Failure;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import java.time.Duration;
import java.util.function.Function;

/** The lease calls of an {@link EtcdClient}. */
public final class LeaseCalls {
    private final GrpcConnection connection;

    LeaseCalls(GrpcConnection connection) {
        this.connection = connection;
    }

    /** Grants a lease with the given ID; returns false if it exists. */
    public boolean grant(long id, Duration timeToLive) throws Failure, InterruptedException {
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder()
                .setID(id)
                .setTTL(timeToLive.toSeconds())
                .build();
        try {
            var _ = call("grant a lease", stub -> stub.leaseGrant(request));
            return true;
        } catch (Failure failure) {
            if (failure.is(EtcdError.LEASE_EXISTS)) {
                return false;
            }
            throw failure;
        }
    }

    /** Restarts a lease's time to live; returns false if it does not exist. */
    public boolean renew(long id) throws Failure, InterruptedException {
        // The call is a stream, which answers each request once.
        return connection
                        .invoke(
                                "renew a lease",
                                LeaseGrpc.getLeaseKeepAliveMethod(),
                                EtcdClient.CALL_TIMEOUT,
                                LeaseKeepAliveRequest.newBuilder().setID(id).build())
                        .getTTL()
                > 0;
    }

    /** Returns a lease's time to live in whole seconds; zero if it does not exist. */
    public Duration remaining(long id) throws Failure, InterruptedException {
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        return Duration.ofSeconds(Math.max(
                0, call("report a lease", stub -> stub.leaseTimeToLive(request)).getTTL()));
    }

    public void revoke(long id) throws Failure, InterruptedException {
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        var _ = call("revoke a lease", stub -> stub.leaseRevoke(request));
    }

    /** Appends two Raft log entries without changing any key, by granting and revoking a lease. */
    public void nudge() throws Failure, InterruptedException {
        LeaseGrantRequest request = LeaseGrantRequest.newBuilder().setTTL(60).build();
        revoke(call("grant a lease", stub -> stub.leaseGrant(request)).getID());
    }

    private <A> A call(String action, Function<LeaseGrpc.LeaseBlockingStub, A> work)
            throws Failure, InterruptedException {
        return connection.invoke(action, LeaseGrpc::newBlockingStub, EtcdClient.CALL_TIMEOUT, work);
    }
}
