package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import java.util.Set;

/** Checks the names of inventory variables. */
public final class VariableNameCheck {
    /** Variables set by the engine. A value from a file would be silently ignored. */
    static final Set<String> BUILT_IN = Set.of(
            "inventory_hostname",
            "inventory_hostname_short",
            "inventory_file",
            "inventory_dir",
            "group_names",
            "groups",
            "hostvars",
            "playbook_dir");

    private VariableNameCheck() {}

    /** Warns about a name that is built in or is not a valid identifier. */
    public static void check(String name, SourceSpan span, DiagnosticCollector problems) {
        if (BUILT_IN.contains(name)) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.BAD_VARIABLE_NAME,
                            "`" + name + "` is a built-in variable; this value is ignored",
                            span)
                    .help("rename the variable"));
        } else if (!isIdentifier(name)) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.BAD_VARIABLE_NAME,
                            "expressions cannot refer to a variable named `" + name + "`",
                            span)
                    .help("use letters, digits and `_`, and begin with a letter"));
        }
    }

    private static boolean isIdentifier(String name) {
        return !name.isEmpty()
                && (Character.isUnicodeIdentifierStart(name.codePointAt(0)) || name.charAt(0) == '_')
                && name.codePoints().allMatch(Character::isUnicodeIdentifierPart);
    }
}
