package dev.rappel.engine.expr;

import dev.cel.common.CelIssue;
import dev.cel.common.ast.CelExpr;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts CEL type-check issues to diagnostics that point at the whole offending subexpression.
 */
final class CelErrorText {
    private static final Set<String> ORDERINGS = Set.of("_<_", "_<=_", "_>_", "_>=_");

    private static final Pattern OVERLOAD =
            Pattern.compile("found no matching overload for '([^']*)' applied to '([^']*)'.*", Pattern.DOTALL);
    private static final Pattern FIELD = Pattern.compile("undefined field '([^']*)'");
    private static final Pattern SELECTION = Pattern.compile("type '([^']*)' does not support field selection");
    private static final Pattern EXPECTED = Pattern.compile("expected type '([^']*)' but found '([^']*)'");
    private static final Pattern RANGE =
            Pattern.compile("expression of type '([^']*)' cannot be range.*", Pattern.DOTALL);

    private final NameScope scope;
    private final SubexpressionSpans layout;
    private final Map<Long, Integer> positions;
    private final Map<Long, CelExpr> nodes = new LinkedHashMap<>();

    CelErrorText(NameScope scope, SubexpressionSpans layout, Map<Long, Integer> positions, CelExpr root) {
        this.scope = scope;
        this.layout = layout;
        this.positions = positions;
        AstWalker.each(root, node -> nodes.put(node.id(), node));
    }

    /**
     * Returns the diagnostic, or empty if {@link NameCheck} has already reported the issue.
     *
     * @param known whether another error was reported, in which case the generic fallback is
     *     omitted
     */
    Optional<Diagnostic> of(CelIssue issue, boolean known) {
        String message = issue.getMessage();
        if (message.startsWith("undeclared reference")) {
            return Optional.empty();
        }
        Optional<CelExpr> node = Optional.ofNullable(nodes.get(issue.getExprId()));
        SourceSpan span = node.map(this::span).orElse(layout.all());
        Matcher overload = OVERLOAD.matcher(message);
        if (overload.matches()) {
            return Optional.of(overload(overload.group(1), overload.group(2), node, span));
        }
        Matcher field = FIELD.matcher(message);
        if (field.matches()) {
            return Optional.of(field(field.group(1), node, span));
        }
        Matcher selection = SELECTION.matcher(message);
        if (selection.matches()) {
            String type = CelTypeConverter.words(selection.group(1));
            return Optional.of(Diagnostic.error(ExpressionErrorCode.UNKNOWN_FIELD, type + " has no fields", span)
                    .label("this is " + type));
        }
        Matcher expected = EXPECTED.matcher(message);
        if (expected.matches()) {
            return Optional.of(Diagnostic.error(
                    ExpressionErrorCode.WRONG_TYPES,
                    CelTypeConverter.words(expected.group(2))
                            + " is used where "
                            + CelTypeConverter.words(expected.group(1))
                            + " is expected",
                    span));
        }
        Matcher range = RANGE.matcher(message);
        if (range.matches()) {
            return Optional.of(Diagnostic.error(
                            ExpressionErrorCode.WRONG_TYPES, "only a list or a mapping can be iterated over", span)
                    .label("this is " + CelTypeConverter.words(range.group(1))));
        }
        if (message.startsWith("expression does not select a field")) {
            return Optional.of(Diagnostic.error(
                            ExpressionErrorCode.WRONG_TYPES,
                            "`has` requires a field selection, such as `object.field`; a declared variable is always defined",
                            span)
                    .help("remove `has(…)`"));
        }
        return known
                ? Optional.empty()
                : Optional.of(Diagnostic.error(ExpressionErrorCode.WRONG_TYPES, "incompatible types", span));
    }

    private Diagnostic overload(String function, String applied, Optional<CelExpr> node, SourceSpan span) {
        List<String> types = types(applied);
        List<CelExpr> operands = node.map(CelErrorText::operands).orElse(List.of());
        String operator = function.replace("_", "");
        Diagnostic error = switch (function) {
            case "_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_" -> comparison(operator, types);
            case "!_" -> error("`!` needs a boolean, but this is " + word(types, 0));
            case "_?_:_" -> error("both branches of `? :` must have the same type");
            case "@in", "in" -> membership(types);
            case "_[_]" -> error(word(types, 0) + " cannot be indexed by " + words(types, 1));
            case "_+_", "_-_", "_*_", "_/_", "_%_" ->
                error("`" + operator + "` cannot be applied to " + word(types, 0) + " and " + word(types, 1));
            case "-_" -> error("`-` cannot be applied to " + word(types, 0));
            default -> error("`" + function + "` cannot be applied to " + all(types));
        };
        Diagnostic placed = error.at(span);
        return help(function, types, operands).map(placed::help).orElse(placed);
    }

    private static Diagnostic membership(List<String> types) {
        String where = types.size() == 2 ? types.get(1) : "";
        if (where.startsWith("list(") || where.startsWith("map(")) {
            return error("`in` cannot search for " + word(types, 0) + " in " + word(types, 1));
        }
        // Only mappings with arbitrary keys are CEL maps; those with fixed fields are structs.
        return word(types, 1).equals("a mapping")
                ? error("`in` cannot be used on a mapping with fixed fields")
                : error("`in` must be followed by a list or a mapping, but this is " + word(types, 1));
    }

    private static Diagnostic comparison(String operator, List<String> types) {
        boolean same = types.size() == 2 && types.get(0).equals(types.get(1));
        return error(
                same
                        ? "`" + operator + "` cannot be applied to " + word(types, 0)
                        : "`" + operator + "` cannot compare " + word(types, 0) + " with " + word(types, 1));
    }

    private Optional<String> help(String function, List<String> types, List<CelExpr> operands) {
        if (types.size() != 2 || operands.size() != 2) {
            return Optional.empty();
        }
        if (ORDERINGS.contains(function)) {
            Optional<String> ordering = ordering(types, operands);
            if (ordering.isPresent()) {
                return ordering;
            }
        }
        Optional<String> help = conversion(types.get(0), types.get(1), operands.get(1));
        if (help.isEmpty()) {
            help = conversion(types.get(1), types.get(0), operands.get(0));
        }
        if (function.equals("@in") && types.get(1).equals("string")) {
            return Optional.of("to search a string, write `text.contains('…')`");
        }
        Optional<String> field = AstWalker.stringLiteral(operands.get(0));
        if (function.equals("@in") && field.isPresent() && word(types, 1).equals("a mapping")) {
            return Optional.of("write `has(%s.%s)`"
                    .formatted(layout.textOf(layout.range(operands.get(1), positions)), field.get()));
        }
        if (types.contains("null_type") || types.contains("null")) {
            return Optional.of("the value is never null: remove this comparison");
        }
        if (help.isEmpty() && function.equals("_+_") && types.contains("string")) {
            help = Optional.of("convert both operands with `string(…)`");
        }
        return help;
    }

    /**
     * Returns a hint for an ordering comparison between a string and a number. The hint never suggests {@code
     * string(…)}, which would compile but compare lexicographically.
     */
    private Optional<String> ordering(List<String> types, List<CelExpr> operands) {
        int text = types.indexOf("string");
        if (text < 0) {
            return Optional.empty();
        }
        String other = types.get(1 - text);
        CelExpr number = operands.get(1 - text);
        boolean fixed = AstWalker.constant(operands.get(text)).isPresent();
        if (fixed && other.equals("double") && AstWalker.constant(number).isEmpty()) {
            return Optional.of("quote the version where it is defined, then compare `version("
                    + layout.textOf(layout.range(number, positions))
                    + ")`");
        }
        return fixed || !(other.equals("int") || other.equals("double"))
                ? Optional.empty()
                : Optional.of("use `version(…)` on both sides to compare versions, or `int(…)` on the string to compare"
                        + " numbers");
    }

    /** Suggests how to convert {@code other} to {@code type}. */
    private Optional<String> conversion(String type, String otherType, CelExpr other) {
        String written = layout.textOf(layout.range(other, positions));
        Optional<String> literal = AstWalker.stringLiteral(other);
        boolean number = otherType.equals("int") || otherType.equals("double");
        if (type.equals("@version") && (number || otherType.equals("string"))) {
            return Optional.of(
                    literal.isPresent()
                            ? "write `version(" + written + ")`"
                            : number ? "write `version('" + written + "')`" : "write `version(" + written + ")`");
        }
        if (type.equals("@size")) {
            return Optional.of("write a size with its unit: `filesize('512MB')`");
        }
        if (type.contains("Duration")) {
            return Optional.of("write a duration with its unit: `duration('90s')`");
        }
        if (type.equals("int") && literal.filter(l -> l.matches("-?\\d{1,18}")).isPresent()) {
            return Optional.of("write the number without quotes: `" + literal.orElse("") + "`");
        }
        if (type.equals("bool") && literal.isPresent()) {
            return Optional.of(
                    Set.of("no", "false", "off", "False", "No").contains(literal.get())
                            ? "write `!` before the name, without a comparison"
                            : "write the name alone, without a comparison");
        }
        if (type.equals("string") && number) {
            return Optional.of(
                    AstWalker.constant(other).isPresent()
                            ? "write it in quotes: `'" + written + "'`"
                            : "write `string(" + written + ")`");
        }
        if (type.equals("double") && otherType.equals("int")) {
            return Optional.of(
                    AstWalker.constant(other).isPresent()
                            ? "write `" + written + ".0`"
                            : "write `double(" + written + ")`");
        }
        return Optional.empty();
    }

    private Diagnostic field(String name, Optional<CelExpr> node, SourceSpan span) {
        Diagnostic error = Diagnostic.error(ExpressionErrorCode.UNKNOWN_FIELD, "unknown field `" + name + "`", span);
        List<String> known = node.filter(n -> n.exprKind().getKind() == CelExpr.ExprKind.Kind.SELECT)
                .flatMap(n -> typeOf(n.select().operand()))
                .map(CelErrorText::fieldNames)
                .orElse(List.of());
        if (known.isEmpty()) {
            return error;
        }
        return error.help(DidYouMean.closest(name, known)
                .map(m -> "did you mean `" + m + "`?")
                .orElse("available fields: `" + String.join("`, `", known) + "`"));
    }

    /** Returns the declared type of a dotted path such as {@code a.b}, or empty for any other kind of expression. */
    private Optional<ValueType> typeOf(CelExpr node) {
        return AstWalker.path(node).flatMap(scope::resolve).flatMap(reached -> {
            Optional<ValueType> type = Optional.of(reached.declared().type());
            for (String field : reached.fields()) {
                type = type.flatMap(t -> step(t, field));
            }
            return type;
        });
    }

    private static Optional<ValueType> step(ValueType type, String field) {
        return switch (type) {
            case ValueType.Secret secret -> step(secret.of(), field);
            case ValueType.RecordType fields ->
                Optional.ofNullable(fields.fields().get(field));
            case ValueType.MapType table -> Optional.of(table.of());
            case ValueType.Simple _, ValueType.ListType _, ValueType.Choice _ -> Optional.empty();
        };
    }

    private static List<String> fieldNames(ValueType type) {
        return switch (type) {
            case ValueType.Secret secret -> fieldNames(secret.of());
            case ValueType.RecordType fields -> List.copyOf(fields.fields().keySet());
            case ValueType.Simple simple ->
                switch (simple) {
                    case VERSION -> List.of("major", "minor", "patch");
                    case SIZE -> List.of("bytes");
                    default -> List.of();
                };
            case ValueType.ListType _, ValueType.MapType _, ValueType.Choice _ -> List.of();
        };
    }

    private static List<CelExpr> operands(CelExpr node) {
        if (node.exprKind().getKind() != CelExpr.ExprKind.Kind.CALL) {
            return List.of();
        }
        List<CelExpr> operands = new ArrayList<>();
        node.call().target().ifPresent(operands::add);
        operands.addAll(node.call().args());
        return Collections.unmodifiableList(operands);
    }

    /**
     * Splits {@code (a, b)} or {@code target.(a, b)} into argument types at the top-level commas.
     */
    static List<String> types(String applied) {
        List<String> types = new ArrayList<>();
        int open = applied.indexOf(".(");
        String arguments = applied;
        if (open > 0 && !applied.startsWith("(")) {
            types.add(applied.substring(0, open));
            arguments = applied.substring(open + 1);
        }
        int depth = 0;
        int start = 1;
        for (int i = 0; i < arguments.length(); i++) {
            char c = arguments.charAt(i);
            if (c == '(') {
                depth++;
            } else if (c == ')') {
                depth--;
            }
            if ((c == ',' && depth == 1) || (c == ')' && depth == 0)) {
                String type = arguments.substring(start, i).strip();
                if (!type.isEmpty()) {
                    types.add(type);
                }
                start = i + 1;
            }
        }
        return types;
    }

    private static String words(List<String> types, int index) {
        return index < types.size() ? CelTypeConverter.words(types.get(index)) : "a value";
    }

    private static String word(List<String> types, int index) {
        return words(types, index);
    }

    private static String all(List<String> types) {
        return types.isEmpty()
                ? "no arguments"
                : String.join(
                        " and ", types.stream().map(CelTypeConverter::words).toList());
    }

    private static Diagnostic error(String title) {
        return Diagnostic.error(ExpressionErrorCode.WRONG_TYPES, title);
    }

    private SourceSpan span(CelExpr node) {
        return layout.span(layout.range(node, positions));
    }
}
