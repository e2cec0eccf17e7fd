package dev.rappel.lab.host;

import dev.rappel.engine.platform.AtomicFile;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A lab's directory in the cache, holding its key pair, SSH client configuration and each host's
 * first-boot files.
 *
 * @param lab the lab's name
 * @param path the directory
 */
public record LabDirectory(String lab, Path path) {
    static LabDirectory of(CacheDirectory cache, String lab) {
        return new LabDirectory(lab, cache.labs().resolve(lab));
    }

    /**
     * Returns the private key for all hosts. The public key has the same path plus {@code .pub}.
     */
    public Path key() {
        return path.resolve("id_ed25519");
    }

    public Path inventory() {
        return path.resolve("inventory.yml");
    }

    public Path knownHosts() {
        return path.resolve("known_hosts");
    }

    /**
     * Returns the config for {@code ssh -F FILE HOST}, which covers every host and verifies host
     * keys.
     */
    public Path sshConfig() {
        return path.resolve("ssh_config");
    }

    /** Returns the directory of a host's first-boot files. */
    Path seed(String host) {
        return path.resolve("hosts").resolve(host);
    }

    /** Returns the base path of a host's recorded clean state. */
    Path clean(String host) {
        return path.resolve("clean").resolve(host);
    }

    void make() throws Failure {
        try {
            Files.createDirectories(path);
            // The directory holds the private key to all hosts.
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Generates a key pair with ssh-keygen unless it already exists. */
    Path keyPair(Path file, String type, String comment) throws Failure, InterruptedException {
        if (!Files.exists(file)) {
            try {
                Files.createDirectories(file.getParent());
            } catch (IOException e) {
                throw unwritable(e);
            }
            LocalCommand.of("ssh-keygen", "-q", "-t", type, "-N", "", "-C", comment, "-f", file.toString())
                    .expect();
        }
        return file;
    }

    String read(Path file) throws Failure {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read a file of lab " + lab)
                    .why(file + ": " + e.getMessage())
                    .help("recreate the lab: rappel lab down --name " + lab + ", then rappel lab up")
                    .cause(e);
        }
    }

    /** Writes a file atomically, readable only by its owner. */
    void write(Path file, String text) throws Failure {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    void write(Path file, byte[] bytes) throws Failure {
        try {
            AtomicFile.write(file, bytes, AtomicFile.PRIVATE);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    void delete() throws Failure, InterruptedException {
        LocalCommand.of("rm", "-rf", "--one-file-system", path.toString()).expect();
    }

    private Failure unwritable(IOException e) {
        return Failure.of(Failure.Kind.FAILED, "cannot write to the directory of lab " + lab)
                .why(path + ": " + e.getMessage())
                .cause(e);
    }
}
