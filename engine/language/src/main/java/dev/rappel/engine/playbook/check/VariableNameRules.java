package dev.rappel.engine.playbook.check;

import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.YamlNode;
import java.util.regex.Pattern;

/** Rules for the names that users define. */
public final class VariableNameRules {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private VariableNameRules() {}

    /** Returns whether a variable name is allowed, and reports an error if it is invalid or reserved. */
    public static boolean check(YamlNode.Scalar name, String what, DiagnosticCollector problems) {
        if (name.text().contains("{{")) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.NEEDS_TEMPLATE_FREE_TEXT, "a name cannot contain `{{…}}`", name.span())
                    .note("names are resolved before any variable has a value")
                    .help("use a literal name"));
            return false;
        }
        if (!NAME.matcher(name.text()).matches()) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.BAD_NAME,
                            "expressions cannot refer to " + what + ": `" + name + "`",
                            name.span())
                    .help("use letters, digits and `_`, and do not begin with a digit"));
            return false;
        }
        if (BuiltInNames.RESERVED.contains(name.text())) {
            problems.add(Diagnostic.error(
                            PlaybookErrorCode.RESERVED_NAME, "`" + name + "` is a built-in variable", name.span())
                    .help("choose another name"));
            return false;
        }
        return true;
    }
}
