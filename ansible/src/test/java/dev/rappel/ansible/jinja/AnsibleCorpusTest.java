package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.ResultExporter;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares with the results of ansible-core 2.19 that {@code jinja/record.py} recorded. */
final class AnsibleCorpusTest {

    @Test
    void every_case_has_the_same_value_or_fails_in_both() throws IOException {
        Map<String, Binding> variables = new LinkedHashMap<>();
        JinjaContext context = Templates.context(variables);
        variables.put("vars", Templates.mapping(variables));
        JsonMapper.shared()
                .readTree(resource("variables.json"))
                .properties()
                .forEach(field -> variables.put(field.getKey(), bind(field.getValue(), context)));
        List<String> lines = resource("results.jsonl").lines().toList();
        List<String> differences = new ArrayList<>();
        for (String line : lines) {
            JsonNode recorded = JsonMapper.shared().readTree(line);
            JinjaTemplate.Kind kind = Arrays.stream(JinjaTemplate.Kind.values())
                    .filter(k -> k.name().startsWith(recorded.get("kind").asString("")))
                    .findFirst()
                    .orElseThrow();
            Binding result = Templates.evaluate(kind, recorded.get("text").asString(""), context)
                    .force();
            if (recorded.has("value")
                    ? !result.equals(new Binding.Known(value(recorded.get("value"))))
                    : result instanceof Binding.Known) {
                differences.add(line + " but was " + result + "\n");
            }
        }
        assertThat(lines).hasSizeGreaterThan(500);
        assertThat(differences).isEmpty();
    }

    /** Binds a variable as a playbook does: lazily if it holds templates. */
    private static Binding bind(JsonNode node, JinjaContext context) {
        if (!node.toString().contains("{{")) {
            return new Binding.Known(value(node));
        }
        if (node.isArray()) {
            return new Binding.Sequence(node.valueStream()
                    .<Supplier<Binding>>map(item -> () -> bind(item, context))
                    .toList());
        }
        if (node.isObject()) {
            return new Binding.Mapping(
                    key -> node.has(key) ? bind(node.get(key), context) : new Binding.Undefined(key),
                    () -> node.propertyStream().map(Map.Entry::getKey).toList());
        }
        return Templates.evaluate(JinjaTemplate.Kind.STRING, node.asString(""), context);
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(AnsibleCorpusTest.class.getResourceAsStream("/jinja/" + name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Value value(JsonNode node) {
        if (node.isObject()) {
            SequencedMap<String, Value> fields = new LinkedHashMap<>();
            node.properties().forEach(field -> fields.put(field.getKey(), value(field.getValue())));
            return new Value.MapValue(fields);
        }
        if (node.isArray()) {
            return new Value.ListValue(IntStream.range(0, node.size())
                    .mapToObj(i -> value(node.get(i)))
                    .toList());
        }
        if (node.isNumber()) {
            return node.isIntegralNumber() ? new Value.Int(node.asLong(0)) : ResultExporter.scalar(node.asDouble(0));
        }
        if (node.isBoolean()) {
            return new Value.Bool(node.asBoolean(false));
        }
        return node.isNull() ? new Value.Nothing() : new Value.Text(node.asString(""));
    }
}
