package dev.rappel.ansible.task;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads YAML nodes as Ansible does. */
public final class Nodes {

    private Nodes() {}

    /** Returns the value of a key, or empty if it is missing or null. */
    public static Optional<YamlNode> get(YamlNode.Mapping mapping, String key) {
        return mapping.entry(key).map(YamlNode.Entry::value).filter(value -> !isNull(value));
    }

    public static boolean isNull(YamlNode node) {
        return node instanceof YamlNode.Scalar scalar && UntypedDecoder.fromScalar(scalar) instanceof Value.Nothing;
    }

    /** Returns the elements of a list. Null has none, and any other value is a single element. */
    public static List<YamlNode> elements(YamlNode node) {
        return node instanceof YamlNode.Sequence list ? list.items() : isNull(node) ? List.of() : List.of(node);
    }

    public static List<YamlNode> elements(YamlNode.Mapping mapping, String key) {
        return get(mapping, key).map(Nodes::elements).orElse(List.of());
    }

    public static YamlNode.Mapping mapping(YamlNode node, String what) throws Refusal {
        if (node instanceof YamlNode.Mapping mapping) {
            return mapping;
        }
        throw Refusal.malformed(what + " must be a mapping", start(node));
    }

    public static String text(YamlNode node, String what) throws Refusal {
        if (node instanceof YamlNode.Scalar scalar) {
            return scalar.text();
        }
        throw Refusal.malformed(what + " must be a string", start(node));
    }

    /** Whether the node is this boolean, written literally. */
    public static boolean is(YamlNode node, boolean truth) {
        return Coercion.truth(UntypedDecoder.fromNode(node)).equals(Optional.of(truth));
    }

    /** Returns the first line of a node, for diagnostics. */
    public static SourceSpan start(YamlNode node) {
        return node.span().firstLine();
    }

    public static YamlNode.Mapping emptyMapping(SourceSpan span) {
        return new YamlNode.Mapping(List.of(), span);
    }

    /** Returns a mapping with only some of its entries. */
    public static YamlNode.Mapping only(YamlNode.Mapping mapping, Predicate<YamlNode.Entry> kept) {
        return new YamlNode.Mapping(mapping.entries().stream().filter(kept).toList(), mapping.span());
    }

    /** Creates a string that may be a template. */
    public static YamlNode.Scalar string(String text, SourceSpan span) {
        return new YamlNode.Scalar(text, YamlNode.Style.SINGLE_QUOTED, false, span);
    }
}
