package dev.rappel.lab.load;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import java.time.Duration;

/** Sends lease calls to one member. */
record EndpointLeaseCalls(EndpointChannel channel) implements LeaseCalls {
    /** Leaves time to try two more members before a lease expires, if this one hangs. */
    private static final Duration DEADLINE = Duration.ofSeconds(2);

    @Override
    public long grant() {
        var request = LeaseGrantRequest.newBuilder()
                .setTTL(LeaseKeeper.TTL.toSeconds())
                .build();
        return channel.call(LeaseGrpc.getLeaseGrantMethod(), request, DEADLINE).getID();
    }

    /** Uses one stream per renewal, like clientv3's {@code KeepAliveOnce}: an open stream delays a member's stop. */
    @Override
    public boolean renew(long lease) {
        var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        return channel.call(LeaseGrpc.getLeaseKeepAliveMethod(), request, DEADLINE)
                        .getTTL()
                > 0;
    }

    @Override
    public void attach(String key, long lease) {
        var request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setLease(lease)
                .build();
        var _ = channel.call(KVGrpc.getPutMethod(), request, DEADLINE);
    }

    @Override
    public boolean isAttached(String key, long lease) {
        var request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        return channel.call(KVGrpc.getRangeMethod(), request, DEADLINE).getKvsList().stream()
                .anyMatch(pair -> pair.getLease() == lease);
    }

    @Override
    public void revoke(long lease) {
        var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
        var _ = channel.call(LeaseGrpc.getLeaseRevokeMethod(), request, DEADLINE);
    }
}
