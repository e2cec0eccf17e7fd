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
 * Collects the paths that an expression reads. {@code a.b} and {@code a['b']} are both {@code [a,
 * b]}; an index, or the variable of a macro such as {@code exists}, adds {@code *}.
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
     * Records the paths in a node, and returns those that its value may come from.
     *
     * @param variables the paths that the variables of enclosing macros stand for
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

    /** The result of an operator or function may be any of its operands, as with {@code a + b}. */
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

    /** Returns the paths of the range, because {@code filter} yields some of its elements. */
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
