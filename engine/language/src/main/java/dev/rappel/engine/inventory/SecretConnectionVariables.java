package dev.rappel.engine.inventory;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The password variables of Ansible's ssh, sudo and su plugins. Their values are secret wherever
 * they are defined.
 */
public final class SecretConnectionVariables {
    private static final Set<String> NAMES = Set.of(
            "ansible_password",
            "ansible_ssh_pass",
            "ansible_ssh_password",
            "ansible_become_password",
            "ansible_become_pass",
            "ansible_sudo_pass",
            "ansible_su_pass",
            "ansible_private_key_passphrase",
            "ansible_ssh_private_key_passphrase",
            "ansible_private_key",
            "ansible_ssh_private_key",
            "ansible_vault_password");

    private static final Pattern ASSIGNED = Pattern.compile("(ansible_[a-z_]++)[\"']?[ \\t]*+[:=][ \\t]*+");

    private SecretConnectionVariables() {}

    public static boolean contains(String name) {
        return NAMES.contains(name);
    }

    /** Masks a password in any diagnostic that quotes its line. */
    public static void hide(String name, SourceSpan value) {
        if (NAMES.contains(name)) {
            value.source().hide(value.start(), value.end());
        }
    }

    /**
     * Masks everything from a password variable's name to the end of its line. Used for input that
     * could not be parsed.
     */
    public static void hideLines(SourceText source) {
        String text = source.text();
        if (!text.contains("ansible_")) {
            return;
        }
        Matcher found = ASSIGNED.matcher(text);
        while (found.find()) {
            if (NAMES.contains(found.group(1))) {
                hideRestOfLine(source, found.end());
            }
        }
    }

    static void hideRestOfLine(SourceText source, int start) {
        String text = source.text();
        int end = start;
        while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
            end++;
        }
        source.hide(start, end);
    }

    public static Value guard(String name, Value value) {
        return NAMES.contains(name) && !(value instanceof Value.Secret) ? new Value.Secret(value) : value;
    }
}
