package dev.rappel.engine.expr;

import dev.cel.common.CelErrorCode;
import dev.cel.common.ast.CelExpr;
import dev.cel.runtime.CelEvaluationException;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the diagnostic for a failed evaluation. CEL's own message may quote secret values, so it is never shown and
 * only supplies the position of the error.
 *
 * @param secret whether the expression uses a secret, in which case the diagnostic also omits the names of
 *     missing keys
 */
record EvaluationDiagnostic(SubexpressionSpans layout, Map<Long, Integer> positions, CelExpr root, boolean secret) {
    private static final Pattern POSITION = Pattern.compile("evaluation error at [^:]*:(\\d+):.*", Pattern.DOTALL);
    private static final Pattern MISSING_KEY =
            Pattern.compile(".*key '([^']*)' is not present in map\\.", Pattern.DOTALL);

    Diagnostic diagnostic(Throwable failure) {
        SourceSpan span = span(failure);
        Optional<EvaluationError> fault = fault(failure);
        if (fault.isPresent()) {
            return Diagnostic.error(fault.get().code(), fault.get().title(), span)
                    .help(fault.get().help());
        }
        CelErrorCode code =
                failure instanceof CelEvaluationException e ? e.getErrorCode() : CelErrorCode.INTERNAL_ERROR;
        return switch (code) {
            case DIVIDE_BY_ZERO -> Diagnostic.error(ExpressionErrorCode.BAD_NUMBER, "division by zero", span);
            case NUMERIC_OVERFLOW ->
                Diagnostic.error(ExpressionErrorCode.BAD_NUMBER, "numeric overflow", span)
                        .note("the largest integer is 9223372036854775807");
            case ATTRIBUTE_NOT_FOUND -> missing(failure, span);
            case INDEX_OUT_OF_BOUNDS ->
                Diagnostic.error(ExpressionErrorCode.NOT_THERE, "list index out of range", span)
                        .note("indexes start at 0")
                        .help("check first: `size(list) > 0 && …`");
            case BAD_FORMAT ->
                Diagnostic.error(ExpressionErrorCode.UNREADABLE_VALUE, "this value cannot be converted", span);
            case ITERATION_BUDGET_EXCEEDED ->
                Diagnostic.error(ExpressionErrorCode.TOO_MANY_STEPS, "too many iterations", layout.all())
                        .note("one evaluation is limited to " + CelDialect.MAX_STEPS + " iterations");
            case OVERLOAD_NOT_FOUND ->
                Diagnostic.error(ExpressionErrorCode.MIXED_KINDS, "these values have incompatible types", span)
                        .help("convert one operand first: `string(…)`, `int(…)` …");
            default -> Diagnostic.error(ExpressionErrorCode.FAILED, "this expression could not be evaluated", span);
        };
    }

    private Diagnostic missing(Throwable failure, SourceSpan span) {
        Matcher key = MISSING_KEY.matcher(String.valueOf(failure.getMessage()));
        String title = key.matches() && !secret
                ? "there is no `" + key.group(1) + "` in this mapping"
                : "this mapping has no such key";
        return Diagnostic.error(ExpressionErrorCode.NOT_THERE, title, span)
                .help("check first: `has(object.field) && …`");
    }

    private SourceSpan span(Throwable failure) {
        Matcher position = POSITION.matcher(String.valueOf(failure.getMessage()));
        if (!position.matches()) {
            return layout.all();
        }
        int at = Integer.parseInt(position.group(1));
        SubexpressionSpans.Range[] found = {layout.tokenRange(at)};
        AstWalker.each(root, node -> {
            Integer here = positions.get(node.id());
            if (here != null && here == at) {
                found[0] = found[0].and(layout.range(node, positions));
            }
        });
        return layout.span(found[0]);
    }

    private static Optional<EvaluationError> fault(Throwable failure) {
        Throwable at = failure;
        for (int depth = 0; at != null && depth < 10; depth++) {
            if (at instanceof EvaluationError fault) {
                return Optional.of(fault);
            }
            at = at.getCause();
        }
        return Optional.empty();
    }
}
