package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.filter.Plugins;
import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Arguments;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.Functions;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Py;
import dev.rappel.ansible.jinja.runtime.Scope;
import dev.rappel.engine.text.SourceSpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compiles the calls of functions, methods, filters and tests. */
final class CallParser {
    private final Tokens tokens;
    private final References references;
    private final ExpressionParser expressions;

    /** Whether the parser is inside the arguments of a lookup, whose literal terms are templates too. */
    private boolean inLookup;

    CallParser(Tokens tokens, References references, ExpressionParser expressions) {
        this.tokens = tokens;
        this.references = references;
        this.expressions = expressions;
    }

    boolean isInLookup() {
        return inLookup;
    }

    /** Parses the call of a global function. */
    Expr function(Token name) {
        Expr function = new Expr(name.span(), scope -> scope.find(name.text()));
        if (Functions.UNSUPPORTED.contains(name.text())) {
            return call(references.refuse("the function `" + name.text() + "`", name.span()));
        }
        if (Lookups.function(name.text()).isEmpty()) {
            return call(function);
        }
        Token plugin = tokens.peek(1);
        if (plugin.kind() == Token.Kind.STRING
                && (tokens.is(2, ",") || tokens.is(2, ")"))
                && !Lookups.isSupported(plugin.text())) {
            function = external(
                    new ExternalPlugins.Reference(ExternalPlugins.Type.LOOKUP, plugin.text(), plugin.span()), function);
        }
        boolean outer = inLookup;
        inLookup = true;
        Expr call = call(function);
        inLookup = outer;
        references.load(call, plugin.kind() != Token.Kind.STRING || Lookups.readsFiles(plugin.text()));
        return call;
    }

    /** Records an external lookup, and returns its function, which fails before the terms are evaluated if it is missing. */
    private Expr external(ExternalPlugins.Reference lookup, Expr function) {
        references.useExternal(lookup);
        return new Expr(lookup.span(), scope -> {
            scope.evaluation().externalCalls().require(lookup);
            return function.select(scope);
        });
    }

    Expr call(Expr function) {
        Function<Scope, Arguments> arguments = arguments(function.span(), Expr::select);
        return new Expr(function.span(), scope -> switch (function.evaluate(scope)) {
            case Py.Callable callable -> arguments.apply(scope).invoke(callable);
            case Py.Undefined undefined when !scope.evaluation().isLenient() -> undefined;
            case Object other -> throw Py.expected("a function", other);
        });
    }

    private Function<Scope, Arguments> arguments(SourceSpan span, BiFunction<Expr, Scope, Object> evaluator) {
        List<Function<Scope, List<?>>> positional = new ArrayList<>();
        Map<String, Expr> named = new LinkedHashMap<>();
        List<Expr> unpacked = new ArrayList<>();
        if (tokens.accept("(")) {
            expressions.separated(")", () -> {
                if (tokens.is(1, "=")) {
                    String name = tokens.expect(Token.Kind.NAME);
                    if (named.containsKey(name)) {
                        throw JinjaException.syntax("the keyword argument `" + name + "` is repeated")
                                .at(tokens.peek(-1).span());
                    }
                    tokens.expect("=");
                    named.put(name, expressions.expression());
                } else if (tokens.accept("*")) {
                    Expr items = expressions.expression();
                    positional.add(scope -> Py.view(items.defined(scope)));
                } else if (tokens.accept("**")) {
                    unpacked.add(expressions.expression());
                } else if (named.isEmpty()) {
                    Expr item = expressions.expression();
                    positional.add(scope -> List.of(evaluator.apply(item, scope)));
                } else {
                    throw tokens.expected("a keyword argument");
                }
            });
        }
        return scope -> {
            List<Object> values = Py.list(positional.stream().flatMap(items -> items.apply(scope).stream()));
            Map<String, Object> keywords = new LinkedHashMap<>();
            named.forEach((name, value) -> keywords.put(name, evaluator.apply(value, scope)));
            unpacked.forEach(dict ->
                    Py.dict(dict.defined(scope)).forEach((name, value) -> keywords.put(Py.string(name), value)));
            return new Arguments(values, keywords, scope.evaluation(), span);
        };
    }

    /** Evaluates an argument of a filter such as {@code ternary}, which may ignore it together with its error. */
    private static Object selectOrDefer(Expr argument, Scope scope) {
        try {
            return argument.select(scope);
        } catch (Evaluation.Abort e) {
            return new Arguments.Deferred(e);
        } catch (JinjaException e) {
            if (!e.isDeferrable()) {
                throw e;
            }
            return new Arguments.Deferred(e);
        }
    }

    /** Parses the filters and tests that follow a value. */
    Expr filters(Expr start) {
        Expr result = start;
        while (tokens.is("|") || tokens.is("is")) {
            tokens.descend();
            result = tokens.next().text().equals("is") ? test(result) : filter(result);
        }
        return result;
    }

    Expr filter(Expr input) {
        SourceSpan span = tokens.peek().span();
        String name = pluginName();
        switch (Plugins.shortName(name)) {
            case "map" -> usePluginArgument(ExternalPlugins.Type.FILTER, 1);
            case "select", "reject" -> usePluginArgument(ExternalPlugins.Type.TEST, 1);
            case "selectattr", "rejectattr" -> usePluginArgument(ExternalPlugins.Type.TEST, 3);
            default -> {}
        }
        Function<Scope, Arguments> arguments = arguments(span, CallParser::selectOrDefer);
        return apply(new ExternalPlugins.Reference(ExternalPlugins.Type.FILTER, name, span), input, arguments);
    }

    /** Records the external plugin that a literal argument names, which is this many tokens after the parenthesis. */
    private void usePluginArgument(ExternalPlugins.Type type, int offset) {
        Token name = tokens.peek(offset);
        boolean isLiteral = tokens.is("(")
                && name.kind() == Token.Kind.STRING
                && (offset == 1 || tokens.is(offset - 1, ","))
                && (tokens.is(offset + 1, ",") || tokens.is(offset + 1, ")"));
        ExternalPlugins.Reference plugin = new ExternalPlugins.Reference(type, name.text(), name.span());
        if (isLiteral && Plugins.find(plugin).isEmpty()) {
            references.useExternal(plugin);
        }
    }

    private Expr apply(ExternalPlugins.Reference plugin, Expr input, Function<Scope, Arguments> arguments) {
        Optional<Plugins.Plugin> own = Plugins.find(plugin);
        if (own.isEmpty()) {
            references.useExternal(plugin);
        }
        return new Expr(
                plugin.span(),
                scope -> scope.evaluation()
                        .context()
                        .rules()
                        .ofFilter(
                                plugin.name(),
                                own.orElseGet(() -> Plugins.require(plugin, scope.evaluation()))
                                        .apply(input.select(scope), arguments.apply(scope))));
    }

    private Expr test(Expr input) {
        boolean negated = tokens.accept("not");
        SourceSpan span = tokens.peek().span();
        String name = pluginName();
        Function<Scope, Arguments> arguments = hasBareArgument() ? bareArgument(span) : arguments(span, Expr::select);
        Expr result = apply(new ExternalPlugins.Reference(ExternalPlugins.Type.TEST, name, span), input, arguments);
        return negated ? new Expr(span, scope -> !result.test(scope)) : result;
    }

    private String pluginName() {
        StringBuilder name = new StringBuilder(tokens.expect(Token.Kind.NAME));
        while (tokens.accept(".")) {
            name.append('.').append(tokens.expect(Token.Kind.NAME));
        }
        return name.toString();
    }

    private boolean hasBareArgument() {
        return switch (tokens.peek().kind()) {
            case NAME -> Stream.of("else", "or", "and").noneMatch(tokens::is);
            case STRING, NUMBER -> true;
            default -> tokens.is("[") || tokens.is("{");
        };
    }

    private Function<Scope, Arguments> bareArgument(SourceSpan span) {
        Expr argument = expressions.operand();
        return scope -> new Arguments(List.of(argument.select(scope)), Map.of(), scope.evaluation(), span);
    }
}
