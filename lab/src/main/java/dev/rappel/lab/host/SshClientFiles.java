package dev.rappel.lab.host;

import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.util.List;

/** Generates {@code known_hosts} and {@code ssh_config} for a lab's hosts. */
final class SshClientFiles {
    private SshClientFiles() {}

    /** Writes both files. The hosts' {@link FirstBootFiles} must exist. */
    static void write(LabDirectory directory, List<LabHost> hosts) throws Failure {
        StringBuilder known = new StringBuilder();
        for (LabHost host : hosts) {
            for (String type : FirstBootFiles.KEY_TYPES) {
                String key = directory.read(FirstBootFiles.publicKey(directory, host.name(), type));
                known.append(knownHost(host.name(), host.address(), host.port(), key));
            }
        }
        directory.write(directory.knownHosts(), known.toString());
        directory.write(directory.sshConfig(), config(directory, hosts));
    }

    /**
     * Returns a known_hosts line that matches the host by name and by address.
     *
     * @param publicKey the content of a public key file: type, key and optional comment
     */
    static String knownHost(String name, String address, int port, String publicKey) {
        String[] words = publicKey.strip().split(" ", 3);
        String names = port == 22 ? name + "," + address : "[%s]:%d,[%s]:%d".formatted(name, port, address, port);
        return names + " " + words[0] + " " + words[1] + "\n";
    }

    static String config(LabDirectory directory, List<LabHost> hosts) {
        StringBuilder s = new StringBuilder();
        s.append("# Lab ").append(directory.lab()).append(". Use it with: ssh -F THIS-FILE HOST\n");
        for (LabHost host : hosts) {
            // Inventories use the address, which must also be routed through the jump host.
            s.append("\nHost ").append(host.name()).append(' ').append(host.address());
            s.append('\n');
            s.append("    HostName ").append(host.address()).append('\n');
            s.append("    Port ").append(host.port()).append('\n');
            s.append("    User ").append(host.user()).append('\n');
            if (host.behindJump()) {
                s.append("    ProxyJump ").append(LabHosts.JUMP).append('\n');
            }
        }
        s.append("\nHost *\n");
        s.append("    IdentityFile ").append(path(directory.key())).append('\n');
        // Otherwise an agent with many keys could exhaust the server's MaxAuthTries.
        s.append("    IdentitiesOnly yes\n");
        s.append("    UserKnownHostsFile ").append(path(directory.knownHosts())).append('\n');
        s.append("    GlobalKnownHostsFile /dev/null\n");
        s.append("    StrictHostKeyChecking yes\n");
        s.append("    PasswordAuthentication no\n");
        return s.toString();
    }

    /** Quotes a path, because ssh splits on spaces and expands percent tokens. */
    private static String path(Path path) {
        return '"' + path.toString().replace("%", "%%") + '"';
    }
}
