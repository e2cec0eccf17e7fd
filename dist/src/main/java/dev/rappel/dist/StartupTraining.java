package dev.rappel.dist;

import dev.rappel.engine.platform.DirectoryDeleter;
import dev.rappel.engine.ssh.shell.TestLockDirectory;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.util.security.SecurityUtils;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.shell.InvertedShellWrapper;
import org.apache.sshd.server.shell.ProcessShell;

/**
 * Runs the finished image so that the JVM writes its AOT caches. The JVM loads all classes of a cache at startup, so there
 * are three: {@code help.aot}, {@code rappel.aot} from a run over SSH against this machine, and {@code etcd.aot} from one
 * that also queries a fake etcd member.
 */
final class StartupTraining {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private StartupTraining() {}

    /** Creates the caches. If a run fails, the image is broken. */
    static void run(Path playbooks, Path image) throws IOException, Failure, InterruptedException {
        run(playbooks, image, "help.aot", "--help");
        run(playbooks, image, "rappel.aot", "run", "--yes", "-i", "hosts.yml", "playbook.yml");
        run(playbooks, image, "etcd.aot", "run", "--yes", "-i", "hosts.yml", "playbook.yml", "etcd.yml");
    }

    /** Runs a command in a new copy of the playbooks' directory, so that it finds something to change. */
    private static void run(Path playbook, Path image, String cache, String... arguments)
            throws IOException, Failure, InterruptedException {
        Path stage = Files.createTempDirectory("rappel-training");
        // Not in the temporary directory, which may be mounted noexec.
        Path memberFiles = Files.createTempDirectory(image, "member");
        try (FakeEtcdMember member = FakeEtcdMember.start(memberFiles)) {
            FileTree.copy(playbook, stage);
            Path wanted = Files.createDirectory(stage.resolve("wanted"));
            Files.writeString(wanted.resolve("copy"), "of " + wanted + "\n");
            Files.writeString(wanted.resolve("template"), "# " + wanted + "\nword = one\nword = two\n");
            KeyPair user = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
            KeyPair host = KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
            Path key = stage.resolve("key");
            try (OutputStream file = Files.newOutputStream(key)) {
                OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(user, "training", null, file);
            }
            Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
            try (SshServer server = server(user, host, member, stage)) {
                server.start();
                writeInventory(stage, server.getPort(), host.getPublic(), member.ca());
                train(image, stage, cache, arguments);
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        } finally {
            DirectoryDeleter.delete(stage);
            DirectoryDeleter.delete(memberFiles);
        }
    }

    private static SshServer server(KeyPair user, KeyPair host, FakeEtcdMember member, Path lockDirectory) {
        SecurityUtils.setAPrioriDisabledProvider(SecurityUtils.BOUNCY_CASTLE, true);
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost("127.0.0.1");
        server.setKeyPairProvider(KeyPairProvider.wrap(host));
        server.setPublickeyAuthenticator((name, key, session) -> KeyUtils.compareKeys(key, user.getPublic()));
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
        server.setCommandFactory((channel, command) -> {
            // Only this user's shells see the fake member, because the guards would protect it from the other plays.
            String prelude = TestLockDirectory.assignment(lockDirectory)
                    + (channel.getSession().getUsername().equals("member") ? member.shellPrelude() : "");
            String script = command.contains("/bin/sh -s")
                    ? "{ printf '%s\\n' \"$1\"; exec cat; } | { " + command + "; }"
                    : command;
            return new InvertedShellWrapper(new ProcessShell("/bin/sh", "-c", script, "sh", prelude));
        });
        return server;
    }

    private static void writeInventory(Path stage, int port, PublicKey key, Path ca) throws IOException {
        Path known = stage.resolve("known_hosts");
        Files.writeString(known, "[127.0.0.1]:" + port + " " + PublicKeyEntry.toString(key) + "\n");
        Files.writeString(stage.resolve("hosts.yml"), """
                    all:
                      hosts:
                        here: {ansible_host: 127.0.0.1, ansible_port: %1$d}
                        again: {ansible_host: 127.0.0.1, ansible_port: %1$d}
                        member: {ansible_host: 127.0.0.1, ansible_port: %1$d, ansible_user: member, etcd_client_cacert: '%5$s'}
                      vars:
                        folder: %2$s
                        ansible_ssh_private_key_file: %3$s
                        ansible_ssh_common_args: -F /dev/null -o UserKnownHostsFile=%4$s
                    """.formatted(
                        port, stage.resolve("wanted"), stage.resolve("key"), known, ca));
    }

    private static void train(Path image, Path stage, String cache, String... arguments)
            throws IOException, InterruptedException {
        Path log = image.resolveSibling("training.log");
        Path launcher = image.resolve("bin/rappel");
        // For this run only, the launcher writes the cache instead of reading it.
        String text = Files.readString(launcher);
        // Method profiles from this one run would slow other commands down.
        Files.writeString(
                launcher,
                text.replace("-XX:AOTCache=", "-XX:-AOTRecordTraining -XX:AOTCacheOutput=")
                        .replace("$cache", cache));
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(launcher.toAbsolutePath().toString()), Stream.of(arguments))
                                .toList())
                .directory(stage.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().remove("RAPPEL_JAVA_OPTS");
        builder.environment().put("RAPPEL_PLUGINS", ":");
        builder.environment()
                .putAll(Map.of(
                        "RAPPEL_STATE", stage.resolve("state").toString(),
                        "RAPPEL_CACHE", stage.resolve("cache").toString()));
        Process process = builder.start();
        if (!process.waitFor(TIMEOUT)) {
            process.destroyForcibly();
        }
        int code = process.waitFor();
        Files.writeString(launcher, text);
        List<String> output = Files.readAllLines(log);
        if (code != 0 || !Files.exists(image.resolve("lib/rappel").resolve(cache))) {
            throw new IllegalStateException("the built image does not work:\n" + String.join("\n", output));
        }
    }
}
