package dev.rappel.engine.playbook.model;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;
import java.util.Collection;
import java.util.List;

/** Phrases that describe YAML nodes and lists of names in diagnostics. */
public final class DiagnosticPhrases {

    /** The maximum number of names to list before truncating. */
    private static final int MAX_NAMES = 5;

    private DiagnosticPhrases() {}

    public static String kind(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar when YamlNodes.isNull(scalar) -> "empty";
            case YamlNode.Scalar _ -> "a single value";
            case YamlNode.Sequence _ -> "a list";
            case YamlNode.Mapping _ -> "a mapping";
        };
    }

    /**
     * Returns a short span that identifies the node in a diagnostic: the first key of a mapping, the first element of
     * a list, or the whole of a scalar.
     */
    public static SourceSpan begin(YamlNode node) {
        return switch (node) {
            case YamlNode.Scalar scalar -> scalar.span();
            case YamlNode.Sequence list ->
                list.items().isEmpty() ? list.span() : begin(list.items().getFirst());
            case YamlNode.Mapping mapping ->
                mapping.entries().isEmpty()
                        ? mapping.span()
                        : mapping.entries().getFirst().key().span();
        };
    }

    /** Formats names as {@code `a`, `b` and 7 more}. */
    public static String list(Collection<String> names) {
        List<String> shown =
                names.stream().limit(MAX_NAMES).map(n -> "`" + n + "`").toList();
        int omitted = names.size() - shown.size();
        if (omitted > 0) {
            return String.join(", ", shown) + " and " + omitted + " more";
        }
        return shown.size() < 2
                ? String.join("", shown)
                : String.join(", ", shown.subList(0, shown.size() - 1)) + " and " + shown.getLast();
    }

    public static String hosts(int count) {
        return count == 1 ? "1 host" : count + " hosts";
    }

    /** Returns an error at the start of a node, labelled with the kind of node that was found. */
    public static Diagnostic wrongKind(DiagnosticCode code, String title, YamlNode node) {
        return Diagnostic.error(code, title, begin(node)).label("this is " + kind(node));
    }
}
