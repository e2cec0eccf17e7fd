package dev.rappel.ansible.vars;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.ansible.bridge.AnsibleBridge;
import dev.rappel.ansible.jinja.JinjaTemplate;
import dev.rappel.ansible.jinja.LocalFiles;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.playbook.read.AnsibleSettings;
import dev.rappel.engine.secret.SecretSink;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts how often the variable {@code derived} is evaluated by a series of tasks. */
final class KeptValuesTest {
    private final PlayVariables play = new PlayVariables(
            new PlaybookVariables(
                    List.of(),
                    new LocalFiles(new Vault(List.of())),
                    new AnsibleBridge(AnsibleSettings.NONE),
                    new RuntimeGroups(),
                    AnsibleConfig.NONE),
            Optional.empty(),
            Layer.ofValues(Map.of()));
    private final Map<String, Value> learned = new HashMap<>();
    private int evaluations;

    private void define(String template) {
        Evaluable compiled = Templates.compile(
                JinjaTemplate.Kind.STRING, template, EmbeddedPosition.verbatim(new SourceText("vars", template).all()));
        play.add(Layer.ofValues(Map.of("base", new Value.Text("play"))));
        play.add(Layer.ofEvaluables(Map.of("derived", scope -> {
            evaluations++;
            return compiled.evaluate(scope);
        })));
    }

    private Binding inTask(String variable, String value) {
        return VariableStack.of(play)
                .withTaskVars(Layer.ofValues(Map.of(variable, new Value.Text(value))))
                .on(Optional.empty(), NameBindings.of(learned), SecretSink.NONE)
                .lookup("derived");
    }

    private static Binding text(String text) {
        return new Binding.Known(new Value.Text(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{{ base }}!", "{{ lookup('vars', 'base') }}!", "{{ vars.get('missing', base) }}!"})
    void a_variable_is_evaluated_again_only_when_something_that_it_has_read_changes(String template) {
        define(template);

        for (int task = 0; task < 100; task++) {
            learned.put("result", new Value.Int(task));
            assertThat(inTask("unrelated", "task " + task)).isEqualTo(text("play!"));
        }
        assertThat(evaluations).isEqualTo(1);

        assertThat(inTask("base", "task")).isEqualTo(text("task!"));
        assertThat(inTask("unrelated", "")).isEqualTo(text("play!"));
        learned.put("base", new Value.Text("fact"));
        assertThat(inTask("unrelated", "")).isEqualTo(text("fact!"));
        assertThat(inTask("unrelated", "")).isEqualTo(text("fact!"));
        assertThat(evaluations).isEqualTo(4);
    }

    @Test
    void a_variable_that_was_undefined_counts_as_read() {
        define("{{ later | default('none') }}");

        assertThat(inTask("unrelated", "")).isEqualTo(text("none"));
        assertThat(inTask("later", "task")).isEqualTo(text("task"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{{ 100 | random }}",
                "{{ [1, 2] | shuffle }}",
                "{{ lookup('env', 'HOME') }}",
                "{{ lookup('file', '/etc/passwd') }}",
                "{{ query('fileglob', '/etc/passw*') }}",
                "{{ '/etc/passwd' is exists }}",
                "{{ '/etc' | realpath }}",
                "{{ '/etc/passw*' | fileglob }}",
                "{{ query('varnames', '^base') }}"
            })
    void a_variable_that_reads_more_than_variables_is_evaluated_for_each_task(String template) {
        define(template);

        assertThat(inTask("unrelated", "").force()).isInstanceOf(Binding.Known.class);
        evaluations = 0;
        var _ = inTask("unrelated", "");

        assertThat(evaluations).isPositive();
    }

    @Test
    void each_task_draws_its_own_random_value_and_keeps_it() {
        define("{{ (2 ** 60) | random }}");
        Function<String, Binding> drawnIn = task -> VariableStack.of(play)
                .inTask(new SourceText(task, "").all())
                .on(Optional.empty(), NameBindings.of(learned), SecretSink.NONE)
                .lookup("derived");

        assertThat(drawnIn.apply("first")).isEqualTo(drawnIn.apply("first")).isNotEqualTo(drawnIn.apply("second"));
    }
}
