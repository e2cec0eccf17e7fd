package dev.rappel.engine.inventory.connection;

import dev.rappel.engine.host.SshTransport;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostNameAndPort;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.JinjaRenderer;
import dev.rappel.engine.inventory.SecretConnectionVariables;
import dev.rappel.engine.inventory.VariableLayers;
import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Reads connection variables. If a setting has several aliases, the last one that is set wins, as
 * in Ansible's plugins.
 */
record ConnectionSettingsReader(
        Host host, VariableLayers vars, UnaryOperator<Value> render, DiagnosticCollector problems) {
    private static final Set<String> SSH = Set.of("ssh", "smart", "paramiko", "paramiko_ssh", "ansible.builtin.ssh");
    private static final Set<String> LOCAL = Set.of("local", "ansible.builtin.local", "ansible.legacy.local");
    private static final Set<String> SUDO = Set.of("sudo", "ansible.builtin.sudo");

    /** A value and the alias under which it was set. */
    private record Found(String name, Value value, VariableLayers.Definition definition) {}

    ConnectionSettings read() {
        Optional<Found> connection = find("ansible_connection");
        boolean local = connection
                .filter(found -> found.value() instanceof Value.Text(String type) && LOCAL.contains(type))
                .isPresent();
        if (!local) {
            requireOneOf(connection, SSH, "only SSH and local connections are supported");
        }
        requireOneOf(find("ansible_become_method"), SUDO, "sudo is the only supported become method");
        return new ConnectionSettings(
                text("ansible_host", "ansible_ssh_host")
                        .map(HostNameAndPort::withoutBrackets)
                        .orElse(host.name()),
                port(),
                unlessEmpty("ansible_user", "ansible_ssh_user"),
                unlessEmpty("ansible_private_key_file", "ansible_ssh_private_key_file"),
                secret("ansible_password", "ansible_ssh_pass", "ansible_ssh_password"),
                bool("ansible_become").orElse(false),
                unlessEmpty("ansible_become_user", "ansible_sudo_user").orElse("root"),
                secret("ansible_become_password", "ansible_become_pass", "ansible_sudo_pass"),
                arguments(),
                timeout(),
                transport(),
                local);
    }

    private Optional<Found> find(String... names) {
        Optional<Found> found = Optional.empty();
        for (String name : names) {
            Optional<Found> set = vars.find(name)
                    .map(d -> new Found(name, render.apply(d.variable().value()), d))
                    .filter(f -> !(f.value() instanceof Value.Nothing));
            found = set.isPresent() ? set : found;
        }
        return found.filter(this::isRendered);
    }

    private boolean isRendered(Found found) {
        Value bare = found.value() instanceof Value.Secret secret ? secret.reveal() : found.value();
        boolean encrypted = VaultDetector.isIn(bare);
        if (!encrypted && !(bare instanceof Value.Text(String text) && JinjaRenderer.isTemplate(text))) {
            return true;
        }
        Diagnostic unusable = at(
                found,
                Diagnostic.error(
                        encrypted ? InventoryErrorCode.ENCRYPTED : InventoryErrorCode.NOT_RENDERED,
                        "`"
                                + found.name()
                                + "` of host `"
                                + host.name()
                                + (encrypted
                                        ? "` is encrypted with ansible-vault"
                                        : "` contains a template that cannot be resolved here"),
                        found.definition().variable().span()));
        problems.add(
                SecretConnectionVariables.contains(found.name())
                        ? unusable.asWarning().help(passwordHelp(found.name()))
                        : unusable.help("use a literal value"));
        return false;
    }

    /**
     * Returns the help text for a password variable that cannot be used. It suggests entering the password at a
     * prompt, if one is needed.
     */
    private static String passwordHelp(String name) {
        return name.contains("become") || name.contains("sudo")
                ? "if sudo needs a password, enter it with `-K`"
                : "if the login needs a password, enter it with `-k`";
    }

    private static Diagnostic at(Found found, Diagnostic diagnostic) {
        return diagnostic.note("it comes from " + found.definition().origin());
    }

    private void reportInvalid(Found found, InventoryErrorCode code, String problem, String help) {
        problems.add(at(
                        found,
                        Diagnostic.error(
                                code,
                                "`" + found.name() + "` of host `" + host.name() + "` " + problem,
                                found.definition().variable().span()))
                .help(help));
    }

    private void requireOneOf(Optional<Found> setting, Set<String> allowed, String reason) {
        setting.flatMap(found -> scalar(found).filter(v -> !allowed.contains(v)).map(v -> found))
                .ifPresent(found -> reportInvalid(
                        found,
                        InventoryErrorCode.CONNECTION_REFUSED,
                        "is `" + scalar(found).orElse("") + "`: " + reason,
                        "remove the variable, or exclude the host with `!" + host.name() + "`"));
    }

    private Optional<String> scalar(Found found) {
        if (found.value() instanceof Value.Scalar scalar) {
            return Optional.of(scalar.written());
        }
        reportInvalid(
                found, InventoryErrorCode.BAD_CONNECTION, "must be a string", "use a single value without spaces");
        return Optional.empty();
    }

    private Optional<String> text(String... names) {
        return text(find(names));
    }

    /**
     * Reads a setting, treating an empty value as unset, as Ansible does. Inventory generators often emit empty
     * values.
     */
    private Optional<String> unlessEmpty(String... names) {
        return text(find(names).filter(found -> !isEmpty(found.value())));
    }

    private static boolean isEmpty(Value value) {
        return value instanceof Value.Text(String text) && text.isEmpty();
    }

    private Optional<String> text(Optional<Found> found) {
        Optional<String> text = found.flatMap(this::scalar);
        if (text.isEmpty()) {
            return text;
        }
        boolean usable = !text.get().isBlank()
                && !text.get().startsWith("-")
                && text.get().chars().noneMatch(Character::isISOControl);
        if (!usable) {
            reportInvalid(
                    found.get(),
                    InventoryErrorCode.BAD_CONNECTION,
                    text.get().isBlank() ? "is empty" : "cannot be used by ssh",
                    "use a value that does not start with `-`, or remove the variable");
            return Optional.empty();
        }
        return text;
    }

    private OptionalInt port() {
        Optional<Found> found = find("ansible_port", "ansible_ssh_port");
        Optional<String> text = found.flatMap(this::scalar);
        if (text.isEmpty()) {
            return OptionalInt.empty();
        }
        OptionalInt port = HostNameAndPort.port(text.get().strip());
        if (port.isEmpty()) {
            reportInvalid(
                    found.get(),
                    InventoryErrorCode.BAD_PORT,
                    "is `" + text.get() + "`, which is not a port",
                    "a port is a number from 1 to 65535");
        }
        return port;
    }

    private Optional<Value.Secret> secret(String... names) {
        return find(names).flatMap(found -> {
            Value value = found.value() instanceof Value.Secret s ? s.reveal() : found.value();
            if (isEmpty(value)) {
                return Optional.empty();
            } else if (value instanceof Value.Scalar) {
                return Optional.of(new Value.Secret(value));
            }
            reportInvalid(found, InventoryErrorCode.BAD_CONNECTION, "must be a string", "put the password in quotes");
            return Optional.empty();
        });
    }

    private Optional<Boolean> bool(String... names) {
        Optional<Found> found = find(names);
        Optional<String> text = found.flatMap(this::scalar);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        return switch (text.get().strip().toLowerCase(Locale.ROOT)) {
            case "y", "yes", "on", "1", "true", "t", "1.0" -> Optional.of(true);
            case "n", "no", "off", "0", "false", "f", "0.0" -> Optional.of(false);
            default -> {
                reportInvalid(
                        found.get(),
                        InventoryErrorCode.BAD_CONNECTION,
                        "is `" + text.get() + "`, which is not a boolean",
                        "use `true` or `false`");
                yield Optional.empty();
            }
        };
    }

    /** Returns the ssh arguments in Ansible's order. For each option, ssh uses the first value. */
    private List<String> arguments() {
        List<String> arguments = new ArrayList<>(words("ansible_ssh_args"));
        if (!bool("ansible_host_key_checking", "ansible_ssh_host_key_checking").orElse(true)) {
            arguments.addAll(List.of("-o", "StrictHostKeyChecking=no"));
        }
        arguments.addAll(words("ansible_ssh_common_args"));
        arguments.addAll(words("ansible_ssh_extra_args"));
        return arguments;
    }

    private List<String> words(String name) {
        Optional<Found> found = find(name);
        return found.flatMap(this::scalar).map(text -> words(found.get(), text)).orElse(List.of());
    }

    private List<String> words(Found found, String text) {
        ShellWords split = ShellWords.split(text, ShellWords.Dialect.SHLEX_WITH_COMMENTS);
        if (split.unclosed().isPresent()) {
            reportInvalid(
                    found, InventoryErrorCode.BAD_CONNECTION, "has an unclosed quote", "close it on the same line");
        }
        return split.texts();
    }

    private Optional<Duration> timeout() {
        Optional<Found> found = find("ansible_timeout", "ansible_ssh_timeout");
        Optional<String> text = found.flatMap(this::scalar);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (!text.get().matches("[1-9][0-9]{0,5}")) {
            reportInvalid(
                    found.get(),
                    InventoryErrorCode.BAD_CONNECTION,
                    "is `" + text.get() + "`, which is not a number of seconds",
                    "use a positive integer, such as `10`");
            return Optional.empty();
        }
        return Optional.of(Duration.ofSeconds(Long.parseLong(text.get())));
    }

    private SshTransport transport() {
        Optional<Found> found = find(SshTransport.VARIABLE);
        String text = found.flatMap(this::scalar).orElse("auto");
        for (SshTransport transport : SshTransport.values()) {
            if (transport.name().equalsIgnoreCase(text)) {
                return transport;
            }
        }
        reportInvalid(
                found.orElseThrow(),
                InventoryErrorCode.BAD_CONNECTION,
                "is `" + text + "`, which is not a transport",
                "use `auto`, `sshj` for the built-in client, or `ssh` for the installed one");
        return SshTransport.AUTO;
    }
}
