package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Members;
import dev.rappel.ansible.jinja.runtime.Operators;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.engine.text.SourceSpan;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compiles expressions with Jinja's precedence. */
final class ExpressionParser {
    private static final List<List<String>> BINARY_LEVELS =
            List.of(List.of("+", "-"), List.of("~"), List.of("*", "/", "//", "%"), List.of("**"));
    private static final List<String> COMPARISONS = List.of("==", "!=", "<", "<=", ">", ">=", "in");

    private final Tokens tokens;
    private final References references;
    private final CallParser calls;

    /** Whether string literals are templates, as they are in conditions. */
    private final boolean templatedLiterals;

    ExpressionParser(Tokens tokens, References references, boolean templatedLiterals) {
        this.tokens = tokens;
        this.references = references;
        this.templatedLiterals = templatedLiterals;
        calls = new CallParser(tokens, references, this);
    }

    CallParser calls() {
        return calls;
    }

    /** Parses one expression, or a tuple without parentheses. */
    Expr tuple(boolean conditional) {
        Supplier<Expr> item = conditional ? this::expression : () -> tokens.nested(() -> logical(true));
        Expr first = item.get();
        if (!tokens.is(",")) {
            return first;
        }
        List<Expr> items = new ArrayList<>(List.of(first));
        while (tokens.accept(",") && !tokens.is(")")) {
            items.add(item.get());
        }
        return new Expr(first.span(), scope -> scope.evaluation().budget().charge(new Py.Tuple(values(items, scope))));
    }

    Expr expression() {
        return tokens.nested(() -> conditional(logical(true)));
    }

    /** An {@code if} without {@code else} may be followed by another. */
    private Expr conditional(Expr value) {
        if (!tokens.accept("if")) {
            return value;
        }
        Expr condition = logical(true);
        Expr otherwise = tokens.accept("else")
                ? expression()
                : new Expr(value.span(), scope -> scope.evaluation().isLenient() ? "" : Py.Constant.NO_ELSE);
        Expr chosen = new Expr(value.span(), scope -> (condition.test(scope) ? value : otherwise).select(scope));
        return tokens.is("if") ? tokens.nested(() -> conditional(chosen)) : chosen;
    }

    private Expr logical(boolean or) {
        List<Expr> operands = new ArrayList<>();
        do {
            operands.add(or ? logical(false) : negation());
        } while (tokens.accept(or ? "or" : "and"));
        if (operands.size() == 1) {
            return operands.getFirst();
        }
        return new Expr(operands.getFirst().span(), scope -> {
            for (Expr operand : operands.subList(0, operands.size() - 1)) {
                Object value = operand.select(scope);
                if (new Expr(operand.span(), _ -> value).test(scope) == or) {
                    return value;
                }
            }
            return operands.getLast().select(scope);
        });
    }

    private Expr negation() {
        if (!tokens.accept("not")) {
            return comparison();
        }
        Expr operand = tokens.nested(this::negation);
        return new Expr(operand.span(), scope -> !operand.test(scope));
    }

    private Expr comparison() {
        Expr first = tokens.nested(() -> binary(0));
        List<Map.Entry<String, Expr>> chain = new ArrayList<>();
        while (COMPARISONS.stream().anyMatch(tokens::is) || (tokens.is("not") && tokens.is(1, "in"))) {
            String operator =
                    (tokens.accept("not") ? "not " : "") + tokens.next().text();
            chain.add(Map.entry(operator, tokens.nested(() -> binary(0))));
        }
        if (chain.isEmpty()) {
            return first;
        }
        return new Expr(first.span(), scope -> {
            Object left = first.select(scope);
            for (Map.Entry<String, Expr> link : chain) {
                Object right = link.getValue().select(scope);
                if (!Operators.compare(link.getKey(), left, right, scope.evaluation())) {
                    return false;
                }
                left = right;
            }
            return true;
        });
    }

    private Expr binary(int level) {
        if (level == BINARY_LEVELS.size()) {
            return tokens.nested(() -> calls.filters(unary()));
        }
        Expr result = binary(level + 1);
        while (BINARY_LEVELS.get(level).stream().anyMatch(tokens::is)) {
            tokens.descend();
            Token operator = tokens.next();
            Expr left = result;
            Expr right = binary(level + 1);
            result = new Expr(
                    operator.span(),
                    scope -> Operators.apply(
                            operator.text(), left.select(scope), right.select(scope), scope.evaluation()));
        }
        return result;
    }

    private Expr unary() {
        if (!tokens.is("-") && !tokens.is("+")) {
            return operand();
        }
        Token sign = tokens.next();
        Expr operand = tokens.nested(this::unary);
        return new Expr(
                sign.span(),
                scope -> Operators.apply(
                        "*",
                        sign.text().equals("-") ? -1L : 1L,
                        Py.number(operand.defined(scope)),
                        scope.evaluation()));
    }

    /** Parses a value with its attributes, subscripts and calls. */
    Expr operand() {
        return postfix(primary());
    }

    private Expr primary() {
        Token token = tokens.peek();
        SourceSpan span = token.span();
        if (tokens.accept("(")) {
            Expr inner = tokens.is(")") ? constant(span, new Py.Tuple(List.of())) : tuple(true);
            tokens.expect(")");
            return inner;
        }
        if (tokens.accept("[")) {
            List<Expr> items = new ArrayList<>();
            separated("]", () -> items.add(expression()));
            return new Expr(span, scope -> scope.evaluation().budget().charge(values(items, scope)));
        }
        if (tokens.accept("{")) {
            return dictionary(span);
        }
        return switch (token.kind()) {
            case NAME -> name(tokens.next());
            case NUMBER -> constant(span, number(tokens.next()));
            case STRING -> string();
            default -> throw tokens.expected("an expression");
        };
    }

    private Expr string() {
        SourceSpan span = tokens.peek().span();
        boolean startsTerm = Stream.of("(", "[", ",", ":").anyMatch(word -> tokens.is(-1, word));
        StringBuilder parts = new StringBuilder();
        while (tokens.peek().kind() == Token.Kind.STRING) {
            parts.append(tokens.next().text());
        }
        String text = parts.toString();
        boolean isTerm = calls.isInLookup()
                && startsTerm
                && Stream.of(")", "]", ",", "}").anyMatch(tokens::is);
        if (!(templatedLiterals || isTerm) || !JinjaTemplate.isTemplate(text)) {
            return constant(span, text);
        }
        return new Expr(span, scope -> {
            Evaluation evaluation = scope.evaluation();
            Object output = evaluation.call(
                    () -> new JinjaTemplate(JinjaTemplate.Kind.STRING, text, (_, _) -> span, Syntax.DEFAULT, false)
                            .value(evaluation));
            return templatedLiterals ? evaluation.context().rules().ofQuoted(output, evaluation) : output;
        });
    }

    private Expr dictionary(SourceSpan span) {
        List<Map.Entry<Expr, Expr>> entries = new ArrayList<>();
        separated("}", () -> {
            Expr key = expression();
            tokens.expect(":");
            entries.add(Map.entry(key, expression()));
        });
        return new Expr(span, scope -> {
            Map<Object, Object> map = new LinkedHashMap<>();
            entries.forEach(entry -> map.put(
                    Py.key(entry.getKey().defined(scope)), entry.getValue().evaluate(scope)));
            return scope.evaluation().budget().charge(map);
        });
    }

    private static Object number(Token token) {
        String digits = token.text().replace("_", "");
        if (digits.matches("0+[1-9]\\d*")) {
            throw JinjaException.syntax("an integer cannot start with 0").at(token.span());
        }
        try {
            if (digits.matches("(?i)0[xob].*")) {
                return Py.whole(new BigInteger(
                        digits.substring(2),
                        switch (Character.toLowerCase(digits.charAt(1))) {
                            case 'x' -> 16;
                            case 'o' -> 8;
                            default -> 2;
                        }));
            }
            if (digits.matches("\\d+")) {
                return Py.whole(new BigInteger(digits));
            }
            return Double.valueOf(digits);
        } catch (NumberFormatException _) {
            throw JinjaException.syntax("invalid number").at(token.span());
        }
    }

    private Expr name(Token token) {
        String name = token.text();
        return switch (name) {
            case "true", "True" -> constant(token.span(), true);
            case "false", "False" -> constant(token.span(), false);
            case "none", "None" -> constant(token.span(), Py.Constant.NONE);
            case "omit" -> constant(token.span(), Py.Constant.OMIT);
            default -> tokens.is("(") && !references.isLocal(name) ? calls.function(token) : variable(token);
        };
    }

    private Expr variable(Token name) {
        references.use(name.text());
        return new Expr(name.span(), scope -> scope.find(name.text()));
    }

    private static Expr constant(SourceSpan span, Object value) {
        return new Expr(span, _ -> value);
    }

    private static List<Object> values(List<Expr> items, Scope scope) {
        return Py.list(items.stream().map(item -> item.evaluate(scope)));
    }

    /** Parses comma-separated items up to and including the closing bracket. */
    void separated(String end, Runnable item) {
        while (!tokens.is(end)) {
            item.run();
            if (!tokens.accept(",")) {
                break;
            }
        }
        tokens.expect(end);
    }

    private Expr postfix(Expr start) {
        Expr result = start;
        while (tokens.is(".") || tokens.is("[") || tokens.is("(")) {
            tokens.descend();
            Expr owner = result;
            if (tokens.accept(".")) {
                Token member = tokens.peek();
                Object key =
                        member.kind() == Token.Kind.NUMBER ? number(tokens.next()) : tokens.expect(Token.Kind.NAME);
                result = new Expr(
                        member.span(), scope -> Members.find(owner.select(scope), key, true, scope.evaluation()));
            } else if (tokens.accept("[")) {
                result = subscript(owner);
            } else {
                result = calls.call(owner);
            }
        }
        return result;
    }

    private Expr subscript(Expr owner) {
        SourceSpan span = tokens.peek().span();
        if (tokens.is("]")) {
            throw tokens.expected("an index");
        }
        List<Expr> parts = new ArrayList<>();
        do {
            parts.add(tokens.is(":") || tokens.is("]") ? constant(span, Py.Constant.NONE) : expression());
        } while (parts.size() < 3 && tokens.accept(":"));
        tokens.expect("]");
        if (parts.size() > 1) {
            return new Expr(span, scope -> Members.slice(owner.evaluate(scope), values(parts, scope)));
        }
        return new Expr(
                span,
                scope ->
                        Members.find(owner.select(scope), parts.getFirst().evaluate(scope), false, scope.evaluation()));
    }
}
