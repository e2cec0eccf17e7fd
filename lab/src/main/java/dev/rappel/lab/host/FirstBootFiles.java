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

    static Path publicKey(LabDirectory folder, String host, String type) {
        return folder.seed(host).resolve("ssh_host_" + type + "_key.pub");
    }

    static void make(LabDirectory folder, String host, String script) throws Failure, InterruptedException {
        Path seed = folder.seed(host);
        for (String type : KEY_TYPES) {
            folder.keyPair(seed.resolve("ssh_host_" + type + "_key"), type, host);
        }
        Path clientPublicKey = folder.key().resolveSibling(folder.key().getFileName() + ".pub");
        folder.write(seed.resolve("authorized_keys"), folder.read(clientPublicKey));
        folder.write(seed.resolve("first-boot"), script);
    }
}
