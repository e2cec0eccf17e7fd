package dev.rappel.modules.etcd.access.rpc;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.net.HttpConnection;
import dev.rappel.modules.net.NettyBridge;
import java.util.Optional;

/** Creates HTTP connections for the few etcd endpoints that have no gRPC equivalent. */
final class MemberHttpConnections {
    private MemberHttpConnections() {}

    /** Creates an HTTP connection that reaches the member through the same tunnel bridge as its gRPC connection. */
    static HttpConnection shared(NettyBridge bridge, RpcFailureExplainer explainer, Endpoint endpoint) {
        return new HttpConnection(bridge, server(endpoint), failures(explainer), () -> {});
    }

    /** Creates a connection to a separate HTTP address. It is opened on the first request. */
    static HttpConnection separate(HostAccess host, Endpoint endpoint) {
        NettyBridge bridge = new NettyBridge(
                Optional.empty(), () -> host.connect(endpoint.address(), endpoint.port(), EtcdClient.CALL_TIMEOUT));
        return new HttpConnection(
                bridge, server(endpoint), failures(new RpcFailureExplainer(host.name(), endpoint)), bridge::close);
    }

    private static HttpConnection.Server server(Endpoint endpoint) {
        return new HttpConnection.Server(
                endpoint.authority(),
                endpoint.name(),
                endpoint.port(),
                () -> endpoint.tls().isPresent()
                        ? Optional.of(endpoint.tls().get().forHttp())
                        : Optional.empty());
    }

    private static HttpConnection.Failures failures(RpcFailureExplainer explainer) {
        return (path, why, error) -> error.map(t -> explainer.unreachable("answer GET " + path, t))
                .orElseGet(() -> Failure.of(Failure.Kind.FAILED, explainer.member() + " did not respond to GET " + path)
                        .why(why));
    }
}
