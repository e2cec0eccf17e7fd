package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.plugin.VariableAnswers;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PluginFactsTest {
    @Test
    void a_plugin_does_not_take_facts_that_are_known_later_for_empty() {
        assertThat(answer(new Binding.Unknown("facts")).has("value")).isFalse();
        assertThat(answer(new Binding.Undefined("facts")).has("value")).isTrue();
    }

    private static JsonNode answer(Binding everyFact) {
        ObjectNode question = JsonNodeFactory.instance.objectNode();
        question.putArray("path").add("ansible_facts");
        return VariableAnswers.answer(question, _ -> new Binding.Mapping(_ -> everyFact, List::of));
    }
}
