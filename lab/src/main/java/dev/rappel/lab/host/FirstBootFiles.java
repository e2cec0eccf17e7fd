package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;

/**
 * The files for a host's first boot: the script, host keys and authorized keys. They are kept in
 * the lab directory so that the host can be recreated with the same identity.
 */
final class FirstBootFiles {
    static final List<String> KEY_TYPES = List.of("ed25519", "ecdsa");

    private FirstBootFiles() {}

    static Path publicKey(LabDirectory directory, String host, String type) {
        return directory.seed(host).resolve("ssh_host_" + type + "_key.pub");
    }

    static void make(LabDirectory directory, String host, String script) throws Failure, InterruptedException {
        Path seed = directory.seed(host);
        for (String type : KEY_TYPES) {
            directory.keyPair(seed.resolve("ssh_host_" + type + "_key"), type, host);
        }
        Path clientPublicKey = directory.key().resolveSibling(directory.key().getFileName() + ".pub");
        directory.write(seed.resolve("authorized_keys"), directory.read(clientPublicKey));
        directory.write(seed.resolve("first-boot"), script);
    }
}
