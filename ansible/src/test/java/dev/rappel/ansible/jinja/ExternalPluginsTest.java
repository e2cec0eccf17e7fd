package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.ansible.jinja.runtime.TemplateRules;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.JsonValues;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ExternalPluginsTest {
    private static final Binding LATER = new Binding.Unknown("later");

    private final List<ExternalPlugins.Call> calls = new ArrayList<>();

    /** Has {@code echo} and {@code ipaddr}, which return their first argument, and {@code fail}, which quotes it in an error. */
    private final ExternalPlugins plugins = new ExternalPlugins() {
        @Override
        public Optional<Diagnostic> findProblem(Reference plugin) {
            return Optional.of(plugin.unsupported()).filter(_ -> plugin.name().matches("nope|ipv4"));
        }

        @Override
        public Binding call(Call call) {
            calls.add(call);
            Value first = call.arguments().items().getFirst();
            return call.plugin().name().matches("echo|ipaddr")
                    ? new Binding.Known(first)
                    : new Binding.Failed(Diagnostic.error(
                            JinjaErrorCode.BAD_VALUE,
                            JsonValues.write(first),
                            call.plugin().span()));
        }
    };

    private Binding evaluate(String text) {
        JinjaContext own = Templates.context(Map.of(
                "later",
                LATER,
                "db",
                Templates.mapping(Map.of("pw", new Binding.Known(new Value.Secret(new Value.Text("hunter2")))))));
        return Templates.evaluate(
                JinjaTemplate.Kind.STRING,
                text,
                new JinjaContext(
                        own.variables(),
                        own.overriding(),
                        own.files(),
                        own.environment(),
                        plugins,
                        TemplateRules.CURRENT,
                        () -> {},
                        Optional.empty()));
    }

    private Diagnostic error(String text) {
        return ((Binding.Failed) evaluate(text)).diagnostic();
    }

    @Test
    void arguments_and_results_keep_their_types() {
        assertThat(evaluate("{{ ([1, '2', none] | echo(true, a={'b': 1.5}))[0] + 1 }}"))
                .isEqualTo(new Binding.Known(new Value.Int(2)));
        assertThat(JsonValues.write(calls.getFirst().arguments())).isEqualTo("[[1,\"2\",null],true]");
        assertThat(JsonValues.write(calls.getFirst().keywords())).isEqualTo("{\"a\":{\"b\":1.5}}");
        assertThat(evaluate("{{ [true, false] | map('echo') | select('echo') | length }}"))
                .isEqualTo(new Binding.Known(new Value.Int(1)));
    }

    @Test
    void a_call_that_the_own_filter_lacks_goes_to_the_external_one() {
        assertThat(evaluate("{{ '10.0.0.1/8' | ipaddr('address') }}")).isEqualTo(Templates.text("10.0.0.1"));
        assertThat(error("{{ 1 | first }}").code()).isEqualTo(JinjaErrorCode.BAD_VALUE);
        assertThat(calls).isEmpty();

        assertThat(evaluate("{{ ['10.0.0.1'] | map('ipaddr', 'private') | first }}"))
                .isEqualTo(Templates.text("10.0.0.1"));
        assertThat(calls)
                .extracting(call -> JsonValues.write(call.arguments()))
                .containsExactly("[\"10.0.0.1\",\"private\"]");
        assertThat(error("{{ '10.0.0.1' | ipv4('private') }}").title()).contains("the address query `private`");
    }

    @Test
    void a_secret_inside_an_argument_hides_the_result_and_the_error() {
        assertThat(evaluate("{{ (db | echo).pw }}"))
                .isEqualTo(new Binding.Known(new Value.Secret(new Value.Text("hunter2"))));
        assertThat(error("{{ db | fail }}").title()).contains("hidden").doesNotContain("hunter2");
        assertThat(error("{{ 7 | fail }}").title()).isEqualTo("7");
        assertThat(error("{{ 7 | fail }}").span().orElseThrow().text()).isEqualTo("fail");
    }

    @Test
    void a_plugin_is_not_called_without_its_arguments() {
        assertThat(evaluate("{{ [later] | echo }}")).isEqualTo(LATER);
        assertThat(evaluate("{{ gone | echo | default('x') }}")).isEqualTo(Templates.text("x"));
        assertThat(error("{{ [gone] | echo | default('x') }}").title()).contains("`gone` is undefined");
        assertThat(error("{{ gone | nope | default('x') }}").code()).isEqualTo(JinjaErrorCode.UNSUPPORTED);
        assertThat(calls).isEmpty();
    }

    @Test
    void a_missing_plugin_is_found_without_an_evaluation() {
        String text = "{{ later | echo | map('nope') | reject('nope', 1) | selectattr('nope', 'nope')"
                + " | map(attribute='nope') | select('eq', 'nope') is nope }}";

        assertThat(Templates.compile(JinjaTemplate.Kind.STRING, text, new DiagnosticCollector())
                        .orElseThrow()
                        .unsupported(plugins))
                .extracting(problem -> problem.span().orElseThrow().text())
                .containsExactly("'nope'", "'nope'", "'nope'", "nope");
    }
}
