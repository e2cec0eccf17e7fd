package dev.rappel.ansible.fallback;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.function.Function;

/** Answers {@code rappel_variables.py}, so that only the variables that a plugin reads are evaluated. */
final class VariableAnswers {
    private VariableAnswers() {}

    /** Returns {@code value}, {@code error}, the {@code keys} of a mapping that is too large to send, or nothing. */
    static JsonNode answer(JsonNode question, Function<String, Binding> variables) {
        List<String> path =
                question.path("path").valueStream().map(JsonNode::asText).toList();
        Binding found = variables.apply(path.getFirst());
        for (String key : path.subList(1, path.size())) {
            found = found instanceof Binding.Mapping mapping
                    ? mapping.entries().apply(key)
                    : new Binding.Undefined(key);
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        boolean isLarge = path.equals(List.of("vars")) || (path.getFirst().equals("hostvars") && path.size() <= 2);
        if (isLarge && found instanceof Binding.Mapping mapping) {
            mapping.keys().get().forEach(answer.putArray("keys")::add);
            return answer;
        }
        return switch (found.force()) {
            case Binding.Known(Value value) -> answer.set("value", JsonValues.node(value));
            case Binding.Failed(var error) -> answer.put("error", error.title());
            default -> answer;
        };
    }
}
