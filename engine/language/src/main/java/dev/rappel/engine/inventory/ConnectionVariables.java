package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The names of the variables that configure a host's connection. */
public final class ConnectionVariables {
    public static final Set<String> NAMES = Set.of(
            "ansible_become",
            "ansible_become_method",
            "ansible_become_pass",
            "ansible_become_password",
            "ansible_become_user",
            "ansible_connection",
            "ansible_host",
            "ansible_host_key_checking",
            "ansible_password",
            "ansible_port",
            "ansible_private_key_file",
            "ansible_ssh_args",
            "ansible_ssh_common_args",
            "ansible_ssh_extra_args",
            "ansible_ssh_host",
            "ansible_ssh_host_key_checking",
            "ansible_ssh_pass",
            "ansible_ssh_password",
            "ansible_ssh_port",
            "ansible_ssh_private_key_file",
            "ansible_ssh_timeout",
            "ansible_ssh_user",
            "ansible_sudo_pass",
            "ansible_sudo_user",
            "ansible_timeout",
            "ansible_user",
            "rappel_ssh_transport");

    /** Common guesses that are more than one typo away from the name that is meant. */
    private static final Map<String, String> GUESSES = Map.of(
            "ansible_username", "ansible_user",
            "ansible_ssh_username", "ansible_user",
            "ansible_pass", "ansible_password",
            "ansible_passwd", "ansible_password",
            "ansible_sudo_password", "ansible_become_password",
            "ansible_key_file", "ansible_ssh_private_key_file",
            "ansible_ssh_key_file", "ansible_ssh_private_key_file");

    /** Two edits would reach Ansible's other variables, such as {@code ansible_su_user} or {@code ansible_user_id}. */
    private static final int MAX_EDITS = 1;

    /** What one edit leaves of {@code ansible}. It spares a large project most comparisons. */
    private static final Pattern PREFIX = Pattern.compile("(?i)[_ -]*(ans|.{2,5}ble|a.{1,3}ibl)");

    /** The engine's own settings, which like those of the connection are read wherever they are defined. */
    private static final Set<String> SETTINGS = Set.of(
            "rappel_command_turns",
            "rappel_guards",
            "rappel_include_items",
            "rappel_plugin_timeout",
            "rappel_reservation_timeout",
            "rappel_restart_watch",
            "rappel_ssh_transport",
            "rappel_undo_days",
            "rappel_undo_runs",
            "rappel_undo_secrets",
            "rappel_undo_size");

    private static final Pattern SETTING_PREFIX = Pattern.compile("(?i)[_ -]*(rap|.{2,4}pel|r.{1,2}pp)");

    private ConnectionVariables() {}

    /** Warns if a variable is probably a misspelled connection variable or setting, which would silently have no effect. */
    public static void checkSpelling(InventoryVariable variable, DiagnosticCollector problems) {
        intendedName(variable).ifPresent(meant -> problems.add(misspelled(variable, meant)));
    }

    /** Returns the connection variable or setting of which this one is a near miss. */
    public static Optional<String> intendedName(InventoryVariable variable) {
        String name = variable.name();
        if (SETTING_PREFIX.matcher(name).lookingAt()) {
            return intendedSetting(name);
        }
        // No connection setting is a collection, so a list such as `ansible_users` is the playbook's own.
        if (NAMES.contains(name)
                || !PREFIX.matcher(name).lookingAt()
                || variable.value() instanceof Value.ListValue
                || variable.value() instanceof Value.MapValue) {
            return Optional.empty();
        }
        return Optional.ofNullable(GUESSES.get(name.toLowerCase(Locale.ROOT)))
                .or(() -> DidYouMean.within(MAX_EDITS, name, NAMES));
    }

    /** Returns the engine's setting of which this name is a near miss. */
    public static Optional<String> intendedSetting(String name) {
        return SETTINGS.contains(name) ? Optional.empty() : DidYouMean.within(MAX_EDITS, name, SETTINGS);
    }

    /** Returns the warning for a near miss of any variable that Rappel reads. */
    public static Diagnostic misspelled(InventoryVariable variable, String meant) {
        SourceSpan name = variable.span();
        if (SecretConnectionVariables.contains(meant) || meant.endsWith("password")) {
            SecretConnectionVariables.hideRestOfLine(name.source(), name.end() + 1);
        }
        if (!NAMES.contains(meant)) {
            return Diagnostic.warning(
                            InventoryErrorCode.MISSPELLED_SETTING, "`" + variable.name() + "` is not a setting", name)
                    .note(meant.equals("rappel_guards") ? "it enables no guard" : "Rappel does not use its value")
                    .help("did you mean `" + meant + "`?");
        }
        return Diagnostic.warning(
                        InventoryErrorCode.MISSPELLED_CONNECTION_VARIABLE,
                        "`" + variable.name() + "` is not a connection variable",
                        name)
                .note("the connection does not use its value")
                .help("did you mean `" + meant + "`?");
    }
}
