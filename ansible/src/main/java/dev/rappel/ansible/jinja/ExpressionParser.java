package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.Diagnostic;

import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compiles expressions with Jinja's precedence, and records the variables that they read. */
final class ExpressionParser {
    private static final List<List<String>> BINARY_LEVELS =
            List.of(List.of("+", "-"), List.of("~"), List.of("*", "/", "//", "%"), List.of("**"));
    private static final List<String> COMPARISONS = List.of("==", "!=", "<", "<=", ">", ">=", "in");

    private final Tokens tokens;
    private final Set<String> freeNames = new TreeSet<>();
final List<Diagnostic> unsupported = new ArrayList<>();
    private Set<String> locals = new HashSet<>();

    ExpressionParser(Tokens tokens) {
        this.tokens = tokens;
    }

    Set<String> freeNames() {
        return Collections.unmodifiableSet(freeNames);
    }

    void declare(List<String> names) {
        locals.addAll(names);
    }

    <T> T scoped(List<String> names, Supplier<T> parser) {
        Set<String> outer = locals;
        locals = new HashSet<>(outer);
        declare(names);
        T result = parser.get();
        locals = outer;
        return result;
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
        return tokens.nested(() -> {
            Expr value = logical(true);
            if (!tokens.accept("if")) {
                return value;
            }
            Expr condition = logical(true);
            Expr otherwise = tokens.accept("else")
                    ? expression()
                    : new Expr(value.span(), scope -> scope.evaluation().isLenient() ? "" : Py.NO_ELSE);
            return new Expr(value.span(), scope -> (condition.test(scope) ? value : otherwise).select(scope));
        });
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
            return tokens.nested(() -> filters(unary()));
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
            return postfix(primary());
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
            case STRING -> {
                StringBuilder text = new StringBuilder();
                while (tokens.peek().kind() == Token.Kind.STRING) {
                    text.append(tokens.next().text());
                }
                yield constant(span, text.toString());
            }
            default -> throw tokens.expected("an expression");
        };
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
                    Py.key(entry.getKey().defined(scope)), entry.getValue().defined(scope)));
            return scope.evaluation().budget().charge(map);
        });
    }

    private static Object number(Token token) {
        String digits = token.text().replace("_", "");
        try {
            if (digits.matches("\\d+")) {
                return Long.valueOf(digits);
            }
            return Double.valueOf(digits);
        } catch (NumberFormatException _) {
            throw JinjaException.unsupported("a number outside the 64-bit range")
                    .at(token.span());
        }
    }

    private Expr name(Token token) {
        String name = token.text();
        return switch (name) {
            case "true", "True" -> constant(token.span(), true);
            case "false", "False" -> constant(token.span(), false);
            case "none", "None" -> constant(token.span(), Py.Constant.NONE);
            case "omit" -> constant(token.span(), Py.Constant.OMIT);
            default -> {
                if (!locals.contains(name) && !tokens.is("(")) {
                    freeNames.add(name);
                }
                yield new Expr(token.span(), scope -> scope.find(name));
            }
        };
    }

    private static Expr constant(SourceSpan span, Object value) {
        return new Expr(span, _ -> value);
    }

    private static List<Object> values(List<Expr> items, Scope scope) {
        return Py.list(items.stream().map(item -> item.defined(scope)));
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
                Function<Scope, Arguments> arguments = arguments();
                result = new Expr(owner.span(), scope -> {
                    if (!(owner.defined(scope) instanceof Py.Callable callable)) {
                        throw JinjaException.badValue("this value is not callable");
                    }
                    Arguments given = arguments.apply(scope);
                    return given.finish(callable.call(given));
                });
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

    private Function<Scope, Arguments> arguments() {
        List<Expr> positional = new ArrayList<>();
        Map<String, Expr> named = new LinkedHashMap<>();
        if (tokens.accept("(")) {
            separated(")", () -> {
                if (tokens.is(1, "=")) {
                    String name = tokens.expect(Token.Kind.NAME);
                    tokens.expect("=");
                    named.put(name, expression());
                } else if (named.isEmpty()) {
                    positional.add(expression());
                } else {
                    throw tokens.expected("a keyword argument");
                }
            });
        }
        return scope -> {
            List<Object> values = Py.list(positional.stream().map(item -> item.select(scope)));
            Map<String, Object> keywords = new LinkedHashMap<>();
            named.forEach((name, value) -> keywords.put(name, value.select(scope)));
            return new Arguments(values, keywords, scope.evaluation());
        };
    }

    private Expr filters(Expr start) {
        Expr result = start;
        while (tokens.is("|") || tokens.is("is")) {
            tokens.descend();
            Expr input = result;
            boolean test = tokens.next().text().equals("is");
            boolean negated = test && tokens.accept("not");
            SourceSpan span = tokens.peek().span();
            StringBuilder name = new StringBuilder(tokens.expect(Token.Kind.NAME));
            while (tokens.accept(".")) {
                name.append('.').append(tokens.expect(Token.Kind.NAME));
            }
            Plugins.Plugin plugin;
            try {
                plugin = test ? Plugins.test(name.toString()) : Plugins.filter(name.toString());
            } catch (JinjaException e) {
                unsupported.add(e.toDiagnostic(span, false));
arguments();
result = new Expr(span, _ -> { throw JinjaException.unsupported("`" + name + "`"); });
continue;
            }
            Function<Scope, Arguments> arguments = test && hasBareArgument() ? bareArgument() : arguments();
            result = new Expr(span, scope -> {
                Object value = plugin.apply(input.select(scope), arguments.apply(scope));
                return negated ? (Object) !Py.isTrue(value) : value;
            });
        }
        return result;
    }

    private boolean hasBareArgument() {
        return switch (tokens.peek().kind()) {
            case NAME -> Stream.of("else", "or", "and").noneMatch(tokens::is);
            case STRING, NUMBER -> true;
            default -> tokens.is("[") || tokens.is("{");
        };
    }

    private Function<Scope, Arguments> bareArgument() {
        Expr argument = postfix(primary());
        return scope -> new Arguments(List.of(argument.select(scope)), Map.of(), scope.evaluation());
    }
}
