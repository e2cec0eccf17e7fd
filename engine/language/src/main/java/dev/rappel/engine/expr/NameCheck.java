package dev.rappel.engine.expr;

import dev.cel.common.ast.CelExpr;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.AnsibleVariableHints;
import dev.rappel.engine.value.NameScope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;

/** Resolves the names and functions of a parsed expression against a scope. */
final class NameCheck {
    static final Set<String> FUNCTIONS = new TreeSet<>(Set.of(
            "size",
            "contains",
            "startsWith",
            "endsWith",
            "matches",
            "int",
            "double",
            "string",
            "bool",
            "dyn",
            "duration",
            "version",
            "filesize",
            "timestamp",
            "getSeconds",
            "getMilliseconds",
            "getMinutes",
            "getHours",
            "getFullYear",
            "getMonth",
            "getDate",
            "getDayOfMonth",
            "getDayOfWeek",
            "getDayOfYear"));

    /** The functions to suggest when an unknown function name has no close match. */
    private static final List<String> COMMON = List.of(
            "size",
            "has",
            "contains",
            "startsWith",
            "endsWith",
            "matches",
            "all",
            "exists",
            "filter",
            "map",
            "string",
            "int",
            "version",
            "duration",
            "filesize");

    static final Set<String> MACROS = Set.of("has", "all", "exists", "exists_one", "filter", "map");

    private final NameScope scope;
    private final SubexpressionSpans layout;
    private final Map<Long, Integer> positions;
    private final DiagnosticCollector problems;
    private final SequencedMap<String, NameScope.Declared> used = new LinkedHashMap<>();
    private final Set<String> unknown = new TreeSet<>();
    private final Set<String> selected = new TreeSet<>();

    NameCheck(NameScope scope, SubexpressionSpans layout, Map<Long, Integer> positions, DiagnosticCollector problems) {
        this.scope = scope;
        this.layout = layout;
        this.positions = positions;
        this.problems = problems;
    }

    void visit(CelExpr root) {
        visit(root, Set.of());
    }

    /** Returns the declared variables that the expression references, in order of first use. */
    SequencedMap<String, NameScope.Declared> used() {
        return used;
    }

    /** Returns the first component of each undeclared name. */
    Set<String> unknown() {
        return unknown;
    }

    /** Every field name that the expression selects. */
    Set<String> selected() {
        return selected;
    }

    private void visit(CelExpr node, Set<String> local) {
        switch (node.exprKind().getKind()) {
            case IDENT, SELECT -> chain(node, local);
            case CALL -> {
                function(node);
                node.call().target().ifPresent(t -> visit(t, local));
                node.call().args().forEach(a -> visit(a, local));
            }
            case LIST -> node.list().elements().forEach(e -> visit(e, local));
            case MAP ->
                node.map().entries().forEach(e -> {
                    visit(e.key(), local);
                    visit(e.value(), local);
                });
            case STRUCT ->
                problems.add(Diagnostic.error(
                                ExpressionErrorCode.NOT_ALLOWED, "expressions cannot construct structs", span(node))
                        .help("write a mapping: `{'name': value}`"));
            case COMPREHENSION -> comprehension(node.comprehension(), local);
            case CONSTANT, NOT_SET -> {}
        }
    }

    private void comprehension(CelExpr.CelComprehension loop, Set<String> local) {
        visit(loop.iterRange(), local);
        visit(loop.accuInit(), local);
        Set<String> inner = new TreeSet<>(local);
        inner.add(loop.accuVar());
        inner.add(loop.iterVar());
        if (!loop.iterVar2().isEmpty()) {
            inner.add(loop.iterVar2());
        }
        visit(loop.loopCondition(), inner);
        visit(loop.loopStep(), inner);
        visit(loop.result(), inner);
    }

    /** Visits a chain of field selections, rooted at an identifier or at another expression. */
    private void chain(CelExpr node, Set<String> local) {
        StringBuilder path = new StringBuilder();
        CelExpr inner = node;
        while (inner.exprKind().getKind() == CelExpr.ExprKind.Kind.SELECT) {
            selected.add(inner.select().field());
            path.insert(0, "." + inner.select().field());
            inner = inner.select().operand();
        }
        if (inner.exprKind().getKind() != CelExpr.ExprKind.Kind.IDENT) {
            visit(inner, local);
            return;
        }
        String root = inner.ident().name();
        String bare = root.startsWith(".") ? root.substring(1) : root;
        if (!local.contains(root)) {
            resolve(bare, bare + path, node, inner);
        }
    }

    private void resolve(String root, String path, CelExpr whole, CelExpr first) {
        Optional<NameScope.Resolved> reached = scope.resolve(path);
        if (reached.isPresent()) {
            used.put(reached.get().declared().name(), reached.get().declared());
            return;
        }
        unknown.add(root);
        if (scope.isNamespace(root)) {
            namespace(root, path, whole);
            return;
        }
        Optional<Diagnostic> hint = ExpressionHints.name(root, span(first));
        problems.add(hint.orElseGet(() -> unknownName(root, path, first)));
    }

    private Diagnostic unknownName(String root, String path, CelExpr first) {
        Diagnostic error = Diagnostic.error(
                        ExpressionErrorCode.UNKNOWN_NAME, "undefined variable `" + root + "`", span(first))
                .label("not declared");
        Optional<String> instead = AnsibleVariableHints.hintFor(root);
        if (instead.isPresent()) {
            return error.help(instead.get());
        }
        Optional<String> meant =
                DidYouMean.closest(path, scope.names()).or(() -> DidYouMean.closest(root, scope.names()));
        if (meant.isPresent()) {
            return error.help("did you mean `" + meant.get() + "`?");
        }
        return error.help(AnsibleVariableHints.insteadOfFact(root)
                .orElse("if this is meant as a string, quote it: `'" + root + "'`"));
    }

    private void namespace(String root, String path, CelExpr whole) {
        List<String> inside =
                scope.names().stream().filter(n -> n.startsWith(root + ".")).toList();
        boolean alone = path.equals(root);
        Diagnostic error = Diagnostic.error(
                ExpressionErrorCode.UNKNOWN_NAME,
                alone ? "`" + root + "` is a namespace, not a variable" : "undefined variable `" + path + "`",
                span(whole));
        Optional<String> meant = alone ? Optional.empty() : DidYouMean.closest(path, inside);
        problems.add(error.label("not declared")
                .help(meant.map(m -> "did you mean `" + m + "`?").orElse("available: " + ticked(inside))));
    }

    private void function(CelExpr node) {
        String name = node.call().function();
        if (FUNCTIONS.contains(name) || !Character.isLetter(name.codePointAt(0))) {
            return;
        }
        SubexpressionSpans.Range range = layout.range(node, positions);
        SourceSpan word = layout.span(wordBefore(node, range));
        Optional<Diagnostic> hint = ExpressionHints.function(name, word);
        if (hint.isPresent()) {
            problems.add(hint.get());
            return;
        }
        Set<String> all = new TreeSet<>(FUNCTIONS);
        all.addAll(MACROS);
        Diagnostic error = MACROS.contains(name)
                ? Diagnostic.error(ExpressionErrorCode.UNKNOWN_FUNCTION, "`" + name + "` is called incorrectly", word)
                        .help(name.equals("has") ? "write `has(object.field)`" : "write `list." + name + "(x, …)`")
                : Diagnostic.error(ExpressionErrorCode.UNKNOWN_FUNCTION, "unknown function `" + name + "`", word)
                        .help(DidYouMean.closest(name, all)
                                .map(m -> "did you mean `" + m + "`?")
                                .orElse("common functions: " + ticked(COMMON)));
        problems.add(error);
    }

    private SubexpressionSpans.Range wordBefore(CelExpr node, SubexpressionSpans.Range whole) {
        int bracket = layout.tokenRange(positions.getOrDefault(node.id(), 0)).from();
        ExpressionToken before = null;
        for (ExpressionToken token : layout.tokens()) {
            if (token.from() >= bracket) {
                break;
            }
            before = token;
        }
        return before == null ? whole : new SubexpressionSpans.Range(before.from(), before.to());
    }

    private SourceSpan span(CelExpr node) {
        return layout.span(layout.range(node, positions));
    }

    private static String ticked(Iterable<String> words) {
        return "`" + String.join("`, `", words) + "`";
    }
}
