package dev.rappel.engine.inventory.connection;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;

/**
 * A host's address, credentials and privilege escalation settings, from the variables of Ansible's
 * {@code ssh} and {@code sudo} plugins. Unset values fall back to the user's OpenSSH configuration.
 *
 * @param address {@code ansible_host}, or the host name if unset
 * @param port {@code ansible_port}, from 1 to 65535
 * @param user {@code ansible_user}
 * @param keyFile {@code ansible_ssh_private_key_file} as written; {@code ~} is not expanded
 * @param password {@code ansible_password}, masked in all output
 * @param become whether tasks run as another user by default
 * @param becomeUser that user; {@code root} if unset
 * @param becomePassword {@code ansible_become_password}, masked in all output
 * @param arguments ssh arguments from {@code ansible_ssh_args}, {@code ansible_host_key_checking},
 *     {@code ansible_ssh_common_args} and {@code ansible_ssh_extra_args}, in that order
 * @param timeout the connection timeout
 * @param local whether {@code ansible_connection} is {@code local}
 */
public record ConnectionSettings(
        String address,
        OptionalInt port,
        Optional<String> user,
        Optional<String> keyFile,
        Optional<Value.Secret> password,
        boolean become,
        String becomeUser,
        Optional<Value.Secret> becomePassword,
        List<String> arguments,
        Optional<Duration> timeout,
        SshTransport transport,
        boolean local) {
    public ConnectionSettings {
        arguments = List.copyOf(arguments);
    }

    /**
     * Reads a host's connection settings and reports every invalid variable.
     *
     * @param render renders a templated value; a template left unresolved is an error
     */
    public static ConnectionSettings of(
            Host host, VariableLayers vars, UnaryOperator<Value> render, DiagnosticCollector problems) {
        return new ConnectionSettingsReader(host, vars, render, problems).read();
    }

    /** Reads the connection settings of a host whose variables contain no templates. */
    public static ConnectionSettings of(Host host, VariableLayers vars, DiagnosticCollector problems) {
        return of(host, vars, UnaryOperator.identity(), problems);
    }
}
