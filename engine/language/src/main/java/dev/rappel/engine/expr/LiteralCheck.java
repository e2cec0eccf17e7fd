package dev.rappel.engine.expr;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Detects invalid literals at load time, such as a malformed version, a zero divisor, or a string that is not an
 * allowed value of an enumerated type. The first two would otherwise fail at run time, and the last would silently
 * compare as false.
 */
record LiteralCheck(
        NameScope scope, SubexpressionSpans layout, Map<Long, Integer> positions, DiagnosticCollector problems) {
    private static final Pattern NUMBERS = Pattern.compile("v?[0-9]+(\\.[0-9]+)*");

    void visit(CelExpr root) {
        AstWalker.each(root, node -> {
            if (node.exprKind().getKind() == CelExpr.ExprKind.Kind.CALL) {
                call(node.call());
            }
            AstWalker.stringLiteral(node).filter(t -> t.contains("{{")).ifPresent(_ -> braces(node));
        });
    }

    private void call(CelExpr.CelCall call) {
        List<CelExpr> arguments = call.args();
        switch (call.function()) {
            case "version", "filesize", "duration" ->
                onlyText(arguments).ifPresent(t -> checkParses(call.function(), t, arguments));
            case "matches" -> {
                CelExpr last = arguments.getLast();
                AstWalker.stringLiteral(last).ifPresent(t -> pattern(t, last));
            }
            case "_/_", "_%_" -> zero(arguments);
            case "_==_", "_!=_" -> {
                choice(arguments.get(0), arguments.get(1));
                choice(arguments.get(1), arguments.get(0));
            }
            case "_<_", "_<=_", "_>_", "_>=_" -> {
                order(arguments.get(0), arguments.get(1));
                order(arguments.get(1), arguments.get(0));
            }
            case "@in", "in" -> {
                if (arguments.get(1).exprKind().getKind() == CelExpr.ExprKind.Kind.LIST) {
                    arguments.get(1).list().elements().forEach(word -> choice(arguments.get(0), word));
                }
            }
            default -> {}
        }
    }

    /**
     * Reports {@code {{…}}} inside a string literal. This is always a mistake, because string literals are not
     * interpolated.
     */
    private void braces(CelExpr node) {
        problems.add(
                Diagnostic.error(ExpressionErrorCode.NOT_CEL, "strings in a condition are not templates", span(node))
                        .help("concatenate with `'…' + name + '…'`, or write the name alone"));
    }

    private void checkParses(String function, String text, List<CelExpr> arguments) {
        try {
            switch (function) {
                case "version" -> ValueParsers.version(text);
                case "filesize" -> ValueParsers.size(text);
                default -> ValueParsers.duration(text);
            }
        } catch (EvaluationError unreadable) {
            problems.add(
                    Diagnostic.error(ExpressionErrorCode.BAD_LITERAL, unreadable.title(), span(arguments.getFirst()))
                            .help(unreadable.help()));
        }
    }

    /** Reports a regular expression that both Java and RE2 reject. Other invalid patterns fail at run time. */
    private void pattern(String text, CelExpr node) {
        try {
            Pattern.compile(text);
        } catch (PatternSyntaxException broken) {
            problems.add(Diagnostic.error(ExpressionErrorCode.BAD_LITERAL, "invalid regular expression", span(node))
                    .note("syntax error: " + broken.getDescription())
                    .help("escape a special character with `\\\\` to match it literally"));
        }
    }

    private void zero(List<CelExpr> arguments) {
        CelExpr divisor = arguments.get(1);
        AstWalker.constant(divisor)
                .filter(c -> c.getKind() == CelConstant.Kind.INT64_VALUE && c.int64Value() == 0)
                .ifPresent(_ -> problems.add(
                        Diagnostic.error(ExpressionErrorCode.BAD_LITERAL, "division by zero", span(divisor))));
    }

    /**
     * Rejects ordering comparisons between numeric strings, because {@code 3.10} sorts before {@code 3.9}
     * lexicographically.
     */
    private void order(CelExpr name, CelExpr literal) {
        Optional<String> number =
                AstWalker.stringLiteral(literal).filter(t -> NUMBERS.matcher(t).matches());
        boolean converted = name.exprKind().getKind() == CelExpr.ExprKind.Kind.CALL
                && name.call().function().equals("string")
                && name.call().args().size() == 1;
        Optional<String> path = AstWalker.path(converted ? name.call().args().getFirst() : name);
        Optional<ValueType> type = path.flatMap(scope::resolve).flatMap(LiteralCheck::typeOf);
        if (number.isEmpty() || (!converted && type.filter(LiteralCheck::isText).isEmpty())) {
            return;
        }
        problems.add(Diagnostic.error(
                        ExpressionErrorCode.TEXT_ORDER,
                        "strings are compared lexicographically: `3.10` comes before `3.9`",
                        span(literal))
                .label("this is a string")
                .help(orderingHelp(path.orElse("…"), number.get(), converted)));
    }

    private static String orderingHelp(String name, String number, boolean converted) {
        if (converted) {
            return "quote the version where it is defined, then compare `version("
                    + name
                    + ")` and `version('"
                    + number
                    + "')`";
        }
        return number.contains(".")
                ? "compare versions: `version(" + name + ")` and `version('" + number + "')`"
                : "compare numbers: `int(" + name + ")` and `" + number + "`";
    }

    private static boolean isText(ValueType type) {
        return type == ValueType.Simple.TEXT || (type instanceof ValueType.Secret s && isText(s.of()));
    }

    private void choice(CelExpr name, CelExpr word) {
        Optional<String> text = AstWalker.stringLiteral(word);
        Optional<ValueType.Choice> choice = AstWalker.path(name)
                .flatMap(scope::resolve)
                .flatMap(LiteralCheck::typeOf)
                .flatMap(LiteralCheck::asChoice);
        if (text.isEmpty() || choice.isEmpty() || choice.get().words().contains(text.get())) {
            return;
        }
        List<String> words = choice.get().words();
        problems.add(Diagnostic.error(
                        ExpressionErrorCode.NOT_A_CHOICE,
                        "`" + AstWalker.path(name).orElse("it") + "` is never `" + text.get() + "`",
                        span(word))
                .help(DidYouMean.closest(text.get(), words)
                        .map(m -> "did you mean `" + m + "`?")
                        .orElse("valid values: `" + String.join("`, `", words) + "`")));
    }

    private static Optional<ValueType> typeOf(NameScope.Resolved reached) {
        ValueType type = reached.declared().type();
        for (String field : reached.fields()) {
            ValueType plain = type instanceof ValueType.Secret secret ? secret.of() : type;
            if (!(plain instanceof ValueType.RecordType fields)
                    || !fields.fields().containsKey(field)) {
                return Optional.empty();
            }
            type = java.util.Objects.requireNonNull(fields.fields().get(field));
        }
        return Optional.of(type);
    }

    private static Optional<ValueType.Choice> asChoice(ValueType type) {
        return switch (type) {
            case ValueType.Choice choice -> Optional.of(choice);
            case ValueType.Secret secret -> asChoice(secret.of());
            default -> Optional.empty();
        };
    }

    private static Optional<String> onlyText(List<CelExpr> arguments) {
        return arguments.size() == 1 ? AstWalker.stringLiteral(arguments.getFirst()) : Optional.empty();
    }

    private SourceSpan span(CelExpr node) {
        return layout.span(layout.range(node, positions));
    }
}
