package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class JinjaTemplateTest {
    private static final Value SECRET = new Value.Secret(new Value.Text("hunter2"));
    private static final NameBindings VARIABLES = NameBindings.of(Map.of(
                    "pw",
                    SECRET,
                    "db",
                    new Value.MapValue(new LinkedHashMap<>(Map.of("pw", SECRET, "port", new Value.Int(1))))))
            .withUnknown(Set.of("later"));
    private static final Map<String, String> FILES = Map.of("item", "<{{ i }}>", "self", "{% include 'self' %}");
    private static final JinjaContext CONTEXT = new JinjaContext(
            VARIABLES,
            Map.of("hostvars", _ -> Optional.of(VARIABLES)),
            _ -> Optional.empty(),
            name -> Optional.ofNullable(FILES.get(name)).flatMap(JinjaTemplateTest::compile));

    private static Optional<JinjaTemplate> compile(String text) {
        return Templates.compile(JinjaTemplate.Kind.STRING, text, new DiagnosticCollector());
    }

    private static EvaluationResult evaluate(String text) {
        return compile(text).orElseThrow().evaluate(CONTEXT).orElseThrow();
    }

    private static Diagnostic error(String text) {
        return ((EvaluationResult.Failed) evaluate(text)).diagnostic();
    }

    @Test
    void unknown_values_stay_unknown_unless_skipped() {
        for (String text : List.of("later | default(1)", "later is defined", "later or true", "hostvars.a.later")) {
            assertThat(evaluate("{{ " + text + " }}"))
                    .isEqualTo(new EvaluationResult.Unknown(new TreeSet<>(Set.of("later"))));
        }
        assertThat(evaluate("{{ false and later }}")).isEqualTo(new EvaluationResult.Known(new Value.Bool(false)));
    }

    @Test
    void secrets_stay_secret() {
        assertThat(evaluate("{{ db.pw | lower }}")).isEqualTo(new EvaluationResult.Known(SECRET));
        assertThat(evaluate("{{ db.port }}")).isEqualTo(new EvaluationResult.Known(new Value.Int(1)));
        assertThat(error("{{ db[pw] }}").title()).doesNotContain("hunter2");
    }

    @Test
    void errors_have_a_position() {
        assertThat(error("a\n{{ missing }}").span().orElseThrow().text()).isEqualTo("missing");
        assertThat(error("{{ 'a'.getClass() }}").code()).isEqualTo(JinjaErrorCode.UNDEFINED);
        assertThat(error("{{ lookup('url', 'x') }}").code()).isEqualTo(JinjaErrorCode.UNSUPPORTED);
    }

    @Test
    void limits_stop_the_evaluation() {
        for (String text : List.of(
                "{% include 'self' %}",
                "{{ 'a' * 99999999 }}",
                "{{ range(999999) }}",
                "{% set a = [] %}{{ a.append(a) }}",
                "{% for a in range(999) %}{% for b in range(999) %}{% endfor %}{% endfor %}")) {
            assertThat(error(text).code()).as(text).isEqualTo(JinjaErrorCode.LIMIT);
        }
        assertThat(compile("{{ 1" + " + 1".repeat(9999) + " }}")).isEmpty();
    }

    @Test
    void an_include_sees_local_variables() {
        assertThat(evaluate("{% for i in [1, 2] %}{% include 'item' %}{% endfor %}"))
                .isEqualTo(new EvaluationResult.Known(new Value.Text("<1><2>")));
    }

    @Test
    void omit_has_no_result() {
        assertThat(compile("{{ a | default(omit) }}").orElseThrow().evaluate(CONTEXT))
                .isEmpty();
    }

    @Test
    void names_exclude_local_variables() {
        assertThat(compile("{% set a = b %}{% for i in range(c) %}{{ i ~ a ~ loop.index ~ d.e }}{% endfor %}")
                        .orElseThrow()
                        .names())
                .containsExactly("b", "c", "d");
    }

    @Test
    void random_expressions_never_throw_or_reveal_a_secret() {
        Random random = new Random(39);
        List<String> atoms =
                List.of("pw", "db", "0", "-1", "2.5", "''", "none", "[pw]", "(1,)", "omit", "q", "hostvars");
        List<String> forms = List.of(
                "(A+B)",
                "(A*B)",
                "(A%B)",
                "(A~B)",
                "A[B]",
                "A[B:]",
                "(A in B)",
                "(A<B)",
                "(A or B)",
                "(A|join(B))",
                "(A|map(B))",
                "(A|int(B))",
                "(A|indent(B))",
                "(A|to_json)",
                "(A|combine(B))",
                "(A|regex_replace(B))",
                "A.split(B)",
                "(A is version(B))");
        for (int i = 0; i < 3000; i++) {
            String text = atoms.get(random.nextInt(atoms.size()));
            for (int depth = random.nextInt(3); depth >= 0; depth--) {
                text = forms.get(random.nextInt(forms.size()))
                        .replace("B", atoms.get(random.nextInt(atoms.size())))
                        .replace("A", text);
            }
            assertThat(compile("{{ " + text + " }}")
                            .orElseThrow()
                            .evaluate(CONTEXT)
                            .toString())
                    .as(text)
                    .doesNotContain("hunter2");
        }
    }
}
