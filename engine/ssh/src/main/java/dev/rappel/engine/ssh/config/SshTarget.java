package dev.rappel.engine.ssh.config;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A host's connection settings from the inventory. Empty values fall back to the user's OpenSSH
 * configuration.
 *
 * @param name the host's name in the inventory
 * @param address a host name, an IP address or an alias from the ssh configuration
 * @param port from 1 to 65535
 * @param user the login user
 * @param keyFile a private key; a leading {@code ~} is the home directory
 * @param password the login password; masked in all output
 * @param becomePassword the sudo password; masked in all output
 * @param arguments ssh arguments, such as {@code -F file} or {@code -o Name=value}
 * @param timeout the connect timeout per hop
 * @param local present if commands run on the control machine instead of over SSH
 */
public record SshTarget(
        String name,
        String address,
        OptionalInt port,
        Optional<String> user,
        Optional<String> keyFile,
        Optional<Value.Secret> password,
        Optional<Value.Secret> becomePassword,
        List<String> arguments,
        Optional<Duration> timeout,
        SshTransport transport,
        Optional<Local> local) {

    /**
     * The settings of a local connection.
     *
     * @param directory the working directory of commands
     * @param exclusive whether a run locks the control machine
     */
    public record Local(Path directory, boolean exclusive) {}

    public static final Duration SIGN_ON_TIMEOUT = Duration.ofSeconds(60);

    public SshTarget {
        arguments = List.copyOf(arguments);
    }

    /** Creates a target that is reached over SSH. */
    public SshTarget(
            String name,
            String address,
            OptionalInt port,
            Optional<String> user,
            Optional<String> keyFile,
            Optional<Value.Secret> password,
            Optional<Value.Secret> becomePassword,
            List<String> arguments,
            Optional<Duration> timeout) {
        this(
                name,
                address,
                port,
                user,
                keyFile,
                password,
                becomePassword,
                arguments,
                timeout,
                SshTransport.AUTO,
                Optional.empty());
    }

    /** Creates a target that specifies only an address. */
    public static SshTarget of(String name, String address) {
        return new SshTarget(
                name,
                address,
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    /** Returns a copy with different ssh arguments. */
    public SshTarget withArguments(List<String> newArguments) {
        return new SshTarget(
                name, address, port, user, keyFile, password, becomePassword, newArguments, timeout, transport, local);
    }

    /** Returns a copy whose commands run on the control machine. */
    public SshTarget withLocal(Local settings) {
        return new SshTarget(
                name,
                address,
                port,
                user,
                keyFile,
                password,
                becomePassword,
                arguments,
                timeout,
                transport,
                Optional.of(settings));
    }

    public SshTarget withTransport(SshTransport client) {
        return new SshTarget(
                name, address, port, user, keyFile, password, becomePassword, arguments, timeout, client, local);
    }

    /** Returns how long a person may take for one step of a login, such as a sign-on or a second factor. */
    public Duration signOnTimeout() {
        return timeout.filter(longer -> longer.compareTo(SIGN_ON_TIMEOUT) > 0).orElse(SIGN_ON_TIMEOUT);
    }

    public boolean isLocal() {
        return local.isPresent();
    }
}
