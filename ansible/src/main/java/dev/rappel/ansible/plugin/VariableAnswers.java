package dev.rappel.ansible.plugin;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Answers {@code rappel_variables.py}, so that only the variables that a plugin reads are evaluated. */
public final class VariableAnswers {
    private VariableAnswers() {}

    /** Returns {@code value}, {@code error}, {@code large} for a mapping that is not sent, with its {@code keys} on request, or nothing. */
    public static JsonNode answer(JsonNode question, Function<String, Binding> variables) {
        return answer(question, variables, _ -> {});
    }

    /** @param onRead receives the value that is asked for */
    static JsonNode answer(JsonNode question, Function<String, Binding> variables, Consumer<Binding> onRead) {
        List<String> path = question.path("path")
                .valueStream()
                .map(each -> each.asString(""))
                .toList();
        Binding found = variables.apply(path.getFirst());
        for (String key : path.subList(1, path.size())) {
            found = switch (found) {
                case Binding.Mapping mapping -> mapping.entries().apply(key);
                case Binding.Unknown _ -> found;
                default -> new Binding.Undefined(key);
            };
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        boolean isLarge = path.equals(List.of("vars")) || (path.getFirst().equals("hostvars") && path.size() <= 2);
        if (isLarge && found instanceof Binding.Mapping mapping) {
            // Listing a host's variables evaluates them all.
            if (question.path("list").asBoolean(false)) {
                mapping.keys().get().forEach(answer.putArray("keys")::add);
            }
            return answer.put("large", true);
        }

        Binding forced = found.force();
        onRead.accept(forced);
        return switch (forced) {
            case Binding.Known(Value value) -> answer.set("value", JsonValues.node(value));
            case Binding.Failed(var error) -> answer.put("error", error.title());
            default -> answer;
        };
    }
}
