package dev.rappel.cli.session;

import dev.rappel.engine.expr.ExpressionErrorCode;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.template.TemplateErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Rewrites the errors about undefined variables in shipped playbooks. The user has left out an input, and has no reason to
 * open the playbook, so each variable is reported once and without a position.
 */
final class MissingPlaybookInputs {
    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*");

    private MissingPlaybookInputs() {}

    /** @param extra the variables of {@code -e} */
    static void rewrite(DiagnosticCollector problems, ShippedFiles shipped, List<InventoryVariable> extra) {
        Map<String, Diagnostic> byVariable = new LinkedHashMap<>();
        for (Diagnostic problem : problems.sorted()) {
            variable(problem, shipped).ifPresent(name -> byVariable.putIfAbsent(name, problem));
        }
        problems.removeIf(problem -> variable(problem, shipped).isPresent());
        List<String> given = extra.stream().map(InventoryVariable::name).toList();
        byVariable.forEach((name, problem) -> {
            Diagnostic missing = Diagnostic.error(problem.code(), "the playbook needs the variable `" + name + "`")
                    .help("pass `-e " + name + "="
                            + example(name, problem.span().orElseThrow()) + "`, or set it in the inventory");
            problems.add(DidYouMean.within(2, name, given)
                    .map(similar -> missing.note("`-e` sets `" + similar + "`, which is a different name"))
                    .orElse(missing));
        });
    }

    private static Optional<String> variable(Diagnostic problem, ShippedFiles shipped) {
        return problem.span()
                .filter(_ -> problem.code() == TemplateErrorCode.UNKNOWN_NAME
                        || problem.code() == ExpressionErrorCode.UNKNOWN_NAME)
                .filter(span -> shipped.isPlaybook(span.source().name()))
                .flatMap(span -> VARIABLE.matcher(span.text()).results().findFirst())
                .map(MatchResult::group);
    }

    /** Returns the value from the sample command in the file's comments. */
    private static String example(String variable, SourceSpan use) {
        return Pattern.compile("(?m)^#.* -e " + variable + "=(\\S+)")
                .matcher(use.source().text())
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElse("VALUE");
    }
}
