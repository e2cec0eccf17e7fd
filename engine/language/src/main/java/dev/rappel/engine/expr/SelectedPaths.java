package dev.rappel.engine.expr;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects the field paths that an expression reads. Both {@code a.b} and {@code a['b']} yield the path {@code [a,
 * b]}. A list index, or the iteration variable of a macro such as {@code exists}, appends the wildcard {@code *}.
 */
final class SelectedPaths {
    private static final String ANY_ELEMENT = "*";

    private final Set<List<String>> paths = new HashSet<>();

    private SelectedPaths() {}

    static Set<List<String>> of(CelExpr root) {
        SelectedPaths collector = new SelectedPaths();
        var _ = collector.visit(root, Map.of());
        return collector.paths;
    }

    /**
     * Records the paths that a node reads, and returns the paths from which the node's value may originate.
     *
     * @param variables the paths bound to the iteration variables of enclosing macros
     */
    private List<List<String>> visit(CelExpr node, Map<String, List<List<String>>> variables) {
        List<List<String>> sources = switch (node.exprKind().getKind()) {
            case IDENT ->
                variables.getOrDefault(
                        node.ident().name(), List.of(List.of(node.ident().name().split("\\.", -1))));
            case SELECT ->
                append(visit(node.select().operand(), variables), node.select().field());
            case COMPREHENSION -> visitMacro(node.comprehension(), variables);
            case CALL ->
                node.call().function().equals("_[_]")
                        ? visitIndex(node.call(), variables)
                        : visitChildren(node, variables);
            default -> visitChildren(node, variables);
        };
        paths.addAll(sources);
        return sources;
    }

    /**
     * Visits the operands of an operator or function and returns all their paths, because the result may contain any
     * operand, as in {@code a + b}.
     */
    private List<List<String>> visitChildren(CelExpr node, Map<String, List<List<String>>> variables) {
        return AstWalker.children(node).stream()
                .flatMap(child -> visit(child, variables).stream())
                .distinct()
                .toList();
    }

    private List<List<String>> visitIndex(CelExpr.CelCall call, Map<String, List<List<String>>> variables) {
        CelExpr index = call.args().getLast();
        var _ = visit(index, variables);
        String step = AstWalker.constant(index)
                .filter(constant -> constant.getKind() == CelConstant.Kind.STRING_VALUE)
                .map(CelConstant::stringValue)
                .orElse(ANY_ELEMENT);
        return append(visit(call.args().getFirst(), variables), step);
    }

    /**
     * Visits a macro and returns the paths of the collection that it iterates over, because {@code filter} returns
     * elements of that collection.
     */
    private List<List<String>> visitMacro(CelExpr.CelComprehension macro, Map<String, List<List<String>>> variables) {
        List<List<String>> range = visit(macro.iterRange(), variables);
        Map<String, List<List<String>>> inner = new HashMap<>(variables);
        inner.put(macro.iterVar(), append(range, ANY_ELEMENT));
        var _ = visit(macro.loopStep(), inner);
        return range;
    }

    private static List<List<String>> append(List<List<String>> paths, String step) {
        return paths.stream()
                .map(path -> Stream.concat(path.stream(), Stream.of(step)).toList())
                .toList();
    }
}
