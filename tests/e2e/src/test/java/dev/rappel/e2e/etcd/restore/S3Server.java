package dev.rappel.e2e.etcd.restore;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.engine.platform.LocalCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** SeaweedFS on the loopback interface, without any bucket at first. */
final class S3Server implements AutoCloseable {
    static final String BUCKET = "etcd-backups";
    static final String ADMIN_KEY = "admin";

    /** May read, write and delete the objects of the bucket, but not create it. */
    static final String LIMITED_KEY = "limited";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private static final String IDENTITIES = """
        {"identities": [
          {"name": "admin", "credentials": [{"accessKey": "admin", "secretKey": "secret"}], "actions": ["Admin"]},
          {"name": "limited", "credentials": [{"accessKey": "limited", "secretKey": "secret"}],
           "actions": ["Read:BUCKET", "List:BUCKET", "Write:BUCKET"]}]}
        """;

    private final Process process;
    private final int port;

    private S3Server(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    static S3Server start(Path directory) throws Exception {
        Path identities = Files.writeString(directory.resolve("s3.json"), IDENTITIES.replace("BUCKET", BUCKET));
        int port = freePort();
        List<String> command = new ArrayList<>(List.of(
                binary(),
                "server",
                "-dir=" + Files.createDirectory(directory.resolve("seaweedfs")),
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=16",
                "-volume.max=32",
                "-s3",
                "-s3.config=" + identities,
                "-s3.port=" + port,
                "-s3.port.iceberg=0"));
        for (String option : List.of(
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port",
                "filer.port.grpc",
                "s3.port.grpc")) {
            command.add("-" + option + "=" + freePort());
        }
        command.add("-filer.localSocket=" + directory.resolve("filer.sock"));
        command.add("-s3.localSocket=" + directory.resolve("s3.sock"));
        Path log = directory.resolve("seaweedfs.log");
        S3Server server = new S3Server(
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start(),
                port);
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!server.isListening()) {
            if (!server.process.isAlive() || System.nanoTime() - deadline > 0) {
                server.close();
                throw new AssertionError("SeaweedFS has not started: " + Files.readString(log));
            }
            TimeUnit.MILLISECONDS.sleep(200);
        }
        return server;
    }

    /** Debian has no package of SeaweedFS. */
    private static String binary() throws Exception {
        if (isInstalled("weed")) {
            return "weed";
        }
        Path prefix = Path.of("target", "seaweedfs").toAbsolutePath();
        if (!Files.exists(prefix.resolve("bin/weed"))) {
            assumeTrue(isInstalled("micromamba"), "needs SeaweedFS (weed), or micromamba to install it");
            LocalCommand.of("micromamba", "create", "-y", "-p", prefix.toString(), "-c", "conda-forge", "seaweedfs")
                    .within(Duration.ofMinutes(10))
                    .expect();
        }
        return prefix.resolve("bin/weed").toString();
    }

    private static boolean isInstalled(String command) throws Exception {
        return LocalCommand.of("sh", "-c", "command -v " + command).run().ok();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private boolean isListening() {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Returns the lines of a remote in rclone's configuration. */
    String rcloneOptions(String key) {
        return """
            type = s3
            provider = Other
            endpoint = http://127.0.0.1:%d
            access_key_id = %s
            secret_access_key = secret
            """.formatted(port, key);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
