package dev.rappel.dist;

import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.cluster.CertificateAuthority;
import dev.rappel.lab.cluster.KeyFormat;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/**
 * Just enough of a healthy etcd member with mutual TLS for the training run: fixed responses on loopback ports, and an
 * idle process from whose environment Rappel discovers them.
 */
record FakeEtcdMember(Server grpc, HttpServer http, Process process, Path unit, Path ca) implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String VERSION = "3.6.0";
    private static final int QUOTA_FIELD = 12;
    private static final Map<String, String> PAGES =
            Map.of("/version", "{\"etcdcluster\":\"" + VERSION + "\"}", "/metrics", """
            etcd_server_quota_backend_bytes 1073741824
            etcd_disk_wal_fsync_duration_seconds_bucket{le="0.001"} 1
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} 1
            """);

    /** @param directory an empty directory from which programs may be executed */
    static FakeEtcdMember start(Path directory) throws IOException, Failure {
        CertificateAuthority ca = CertificateAuthority.create(directory, KeyFormat.PKCS8, Clock.systemUTC());
        ca.issueMember(directory, "etcd", LOOPBACK);
        Path certificate = directory.resolve("server.pem");
        Path key = directory.resolve("server-key.pem");
        Server grpc = serveGrpc(TlsServerCredentials.newBuilder()
                .keyManager(certificate.toFile(), key.toFile())
                .trustManager(ca.ca().toFile())
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE));
        HttpServer http = serveHttp();
        // Not named etcd, so that other runs on this machine do not take it for a member.
        Path binary = Files.copy(Path.of("/bin/sh"), directory.resolve("etcd-training"));
        Path unit = Files.writeString(directory.resolve("etcd.service"), """
            [Service]
            Environment=ETCD_NAME=etcd
            ExecStart=/nonexistent/etcd --listen-client-urls https://127.0.0.1:2379 --data-dir data
            """);
        // The shell waits for input until this JVM closes the pipe.
        ProcessBuilder process = new ProcessBuilder(binary.toString()).directory(directory.toFile());
        process.environment().clear();
        process.environment()
                .putAll(Map.of(
                        "ETCD_LISTEN_CLIENT_URLS",
                        "https://" + LOOPBACK + ":" + grpc.getPort(),
                        "ETCD_ADVERTISE_CLIENT_URLS",
                        "https://" + LOOPBACK + ":" + grpc.getPort(),
                        "ETCD_LISTEN_CLIENT_HTTP_URLS",
                        "http://" + LOOPBACK + ":" + http.getAddress().getPort(),
                        "ETCD_DATA_DIR",
                        directory.toString(),
                        "ETCD_CERT_FILE",
                        certificate.toString(),
                        "ETCD_KEY_FILE",
                        key.toString(),
                        "ETCD_TRUSTED_CA_FILE",
                        ca.ca().toString(),
                        "ETCD_CLIENT_CERT_AUTH",
                        "true"));
        return new FakeEtcdMember(grpc, http, process.start(), unit, ca.ca());
    }

    private static Server serveGrpc(TlsServerCredentials.Builder tls) throws IOException {
        ResponseHeader header = ResponseHeader.newBuilder()
                .setClusterId(1)
                .setMemberId(1)
                .setRevision(1)
                .setRaftTerm(1)
                .build();
        StatusResponse status = StatusResponse.newBuilder()
                .setHeader(header)
                .setVersion(VERSION)
                .setLeader(1)
                // Like a real member's, it has a field that jetcd lacks.
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .mergeVarintField(QUOTA_FIELD, 1 << 30)
                        .build())
                .build();
        MemberListResponse members = MemberListResponse.newBuilder()
                .setHeader(header)
                .addMembers(Member.newBuilder().setID(1).setName("etcd").addClientURLs("https://" + LOOPBACK))
                .build();
        RangeResponse range = RangeResponse.newBuilder().setHeader(header).build();
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0), tls.build())
                .addService(responding(MaintenanceGrpc.getStatusMethod(), status))
                .addService(responding(ClusterGrpc.getMemberListMethod(), members))
                .addService(responding(KVGrpc.getRangeMethod(), range))
                .build()
                .start();
    }

    private static <Q, R> ServerServiceDefinition responding(MethodDescriptor<Q, R> method, R response) {
        return ServerServiceDefinition.builder(MethodDescriptor.extractFullServiceName(method.getFullMethodName()))
                .addMethod(method, ServerCalls.asyncUnaryCall((_, client) -> {
                    client.onNext(response);
                    client.onCompleted();
                }))
                .build();
    }

    private static HttpServer serveHttp() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0), 0);
        PAGES.forEach((path, page) -> server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            }
        }));
        server.start();
        return server;
    }

    /** Shell commands after which discovery finds this member and its version, and never one of the build machine. */
    String shellPrelude() {
        return """
            alias systemctl='printf "%%s\\n" Id=etcd.service LoadState=loaded ActiveState=active SubState=running \
            MainPID=%d FragmentPath="%s"; :'
            env() { case $* in *--version) echo etcd Version: %s ;; *) command env "$@" ;; esac; }
            """.formatted(process.pid(), unit, VERSION);
    }

    @Override
    public void close() {
        process.destroy();
        http.stop(0);
        grpc.shutdownNow();
    }
}
