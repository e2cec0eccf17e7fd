package dev.rappel.engine.ssh.config;

import dev.rappel.engine.ssh.keys.KnownHosts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The effective OpenSSH configuration for one host, with all patterns and defaults applied.
 *
 * @param alias the host name that was looked up
 * @param address the address to connect to
 * @param user the login user
 * @param source the local address to connect from
 * @param identityFiles private keys to try, in order; they may not exist
 * @param certificateFiles certificates for these keys
 * @param identitiesOnly whether to ignore agent keys that are not among these files
 * @param agent the agent's socket, if any
 * @param knownHosts the user's files, then the system's
 * @param userKnownHosts the user's files only; new hosts are added to the first
 * @param strictness how to treat an unknown host
 * @param hashKnownHosts whether to hash the names of new entries
 * @param hostKeyAlias the name to look up in {@code known_hosts} instead of the address
 * @param jumps the jump hosts, nearest first
 * @param proxyCommand a command that connects to the host
 * @param unsupportedRoute a configured route that is not supported
 * @param knownHostsCommand a command that prints more known host keys
 * @param revokedKeys a file of revoked host keys
 * @param connectTimeout the timeout per hop
 * @param aliveInterval the keepalive interval
 * @param aliveCount the number of unanswered keepalives after which the connection is dropped
 * @param algorithms the lists of algorithms that differ from ssh's defaults, by the lower-case name of their option
 * @param needsOpenSsh an option that only the installed ssh supports
 * @param forks whether {@code ForkAfterAuthentication} is set
 */
public record SshSettings(
        String alias,
        String address,
        int port,
        String user,
        SourceAddress source,
        List<Path> identityFiles,
        List<Path> certificateFiles,
        boolean identitiesOnly,
        Optional<Path> agent,

        List<Path> knownHosts,
        List<Path> userKnownHosts,
        Strictness strictness,
        boolean hashKnownHosts,
        Optional<String> hostKeyAlias,
        List<JumpHost> jumps,
        Optional<String> proxyCommand,
        Optional<String> unsupportedRoute,
        Optional<KnownHostsCommand> knownHostsCommand,
        Optional<Path> revokedKeys,
        Duration connectTimeout,
        Duration aliveInterval,
        int aliveCount,
        Map<String, List<String>> algorithms,
        Optional<String> needsOpenSsh,
        boolean forks) {
    /** The values of {@code StrictHostKeyChecking}. */
    public enum Strictness {
        /** Accepts known hosts only. Also used for {@code ask}, since there is no prompt. */
        STRICT,
        /** Accepts unknown hosts and records their keys. */
        ACCEPT_NEW,
        /** Accepts any host key that is not revoked. */
        OFF
    }

    public SshSettings {
        identityFiles = List.copyOf(identityFiles);
        certificateFiles = List.copyOf(certificateFiles);
        knownHosts = List.copyOf(knownHosts);
        userKnownHosts = List.copyOf(userKnownHosts);
        jumps = List.copyOf(jumps);
        algorithms = Map.copyOf(algorithms);
    }

    /** Returns the name to look up in {@code known_hosts}. */
    public KnownHosts.HostName knownAs() {
        return hostKeyAlias.map(KnownHosts.HostName::alias).orElseGet(() -> KnownHosts.HostName.of(address, port));
    }

    /** Returns the destination as {@code user@address:port}. */
    public String where() {
        String host = address.contains(":") ? "[" + address + "]" : address;
        return user + "@" + host + ":" + port;
    }
}
