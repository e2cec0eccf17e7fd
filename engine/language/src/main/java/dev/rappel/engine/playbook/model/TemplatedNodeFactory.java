package dev.rappel.engine.playbook.model;

import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlNodes;

/** Converts a value to a YAML node whose strings are treated as templates. */
public final class TemplatedNodeFactory {
    private TemplatedNodeFactory() {}

    public static YamlNode of(Value value, SourceSpan place) {
        return YamlNodes.replace(
                YamlNodes.of(value, place), s -> new YamlNode.Scalar(s.text(), s.style(), s.secret(), false, s.span()));
    }
}
