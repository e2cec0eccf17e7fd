package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.ExternalPlugins;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class JinjaTemplateTest {
    private static final Value SECRET = new Value.Secret(new Value.Text("hunter2"));
    private static final Binding BROKEN =
            new Binding.Failed(Diagnostic.error(JinjaErrorCode.BAD_VALUE, "broken", Templates.SPAN));
    private static final Binding LATER = new Binding.Unknown("later");
    private static final Binding HOST =
            Templates.mapping(Map.of("ip", Templates.text("::1"), "later", LATER, "broken", BROKEN));
    private static final JinjaContext CONTEXT = Templates.context(Map.of(
            "pw",
            new Binding.Known(SECRET),
            "db",
            new Binding.Known(new Value.MapValue(new LinkedHashMap<>(Map.of("pw", SECRET, "port", new Value.Int(1))))),
            "ports",
            Templates.yaml("{80: http, 443: https}"),
            "later",
            LATER,
            "hostvars",
            Templates.mapping(Map.of("a", HOST))));

    private static Optional<JinjaTemplate> compile(String text) {
        return Templates.compile(JinjaTemplate.Kind.STRING, text, new DiagnosticCollector());
    }

    private static Binding evaluate(String text) {
        return compile(text).orElseThrow().evaluate(CONTEXT);
    }

    private static Diagnostic error(String text) {
        return ((Binding.Failed) evaluate(text)).diagnostic();
    }

    @Test
    void unknown_values_stay_unknown_unless_skipped() {
        for (String text : List.of(
                "later | default(1)",
                "later is defined",
                "later or true",
                "hostvars.a.later",
                "'later' in hostvars.a")) {
            assertThat(evaluate("{{ " + text + " }}")).as(text).isEqualTo(LATER);
        }
        assertThat(evaluate("{{ false and later }}")).isEqualTo(new Binding.Known(new Value.Bool(false)));
        assertThat(evaluate("{{ 'a' | default(later) }}")).isEqualTo(Templates.text("a"));
    }

    @Test
    void lazy_containers_evaluate_only_what_is_used() {
        for (String text : List.of(
                "hostvars.a.get('ip')",
                "['a'] | map('extract', hostvars, 'ip') | first",
                "hostvars.values() | selectattr('ip', 'defined') | map(attribute='ip') | join",
                "(hostvars | dict2items)[0].value.ip",
                "'::1' if hostvars.a is mapping and 'broken' in hostvars.a and hostvars.a | length == 3")) {
            assertThat(evaluate("{{ " + text + " }}")).as(text).isEqualTo(Templates.text("::1"));
        }
        assertThat(evaluate("{{ hostvars.a }}")).isSameAs(HOST);
        assertThat(evaluate("{{ hostvars.a.broken | default(1) }}")).isEqualTo(BROKEN);
    }

    @Test
    void secrets_stay_secret() {
        assertThat(evaluate("{{ db.pw | lower }}")).isEqualTo(new Binding.Known(SECRET));
        assertThat(evaluate("{{ db.port }}")).isEqualTo(new Binding.Known(new Value.Int(1)));
        assertThat(evaluate("{{ db[pw] }}").toString()).doesNotContain("hunter2");
        assertThat(error("{{ db.pop(pw) }}").title()).doesNotContain("hunter2");
    }

    @Test
    void unsupported_features_fail_only_when_reached() {
        String text = "{% if db.port == 2 %}{{ 1 | nope is odd(lookup('pipe', 'x'), now()) }}{% print x %}{% endif %}a";
        assertThat(compile(text).orElseThrow().unsupported(ExternalPlugins.NONE))
                .extracting(problem -> problem.span().orElseThrow().text())
                .containsExactly("nope", "'pipe'", "now", "print");
        assertThat(evaluate(text)).isEqualTo(Templates.text("a"));
        assertThat(error(text.replace("== 2", "== 1")).code()).isEqualTo(JinjaErrorCode.UNSUPPORTED);
    }

    @Test
    void results_that_depend_on_the_type_of_a_key_are_refused() {
        for (String text : List.of(
                "ports[80] | default(1)",
                "80 in ports",
                "ports | to_yaml",
                "ports | dictsort",
                "ports | first == 80",
                "{1: 2}")) {
            assertThat(error("{{ " + text + " }}").code()).as(text).isEqualTo(JinjaErrorCode.UNSUPPORTED);
        }
        assertThat(evaluate("{{ ports | join(',') }}")).isEqualTo(Templates.text("80,443"));
    }

    @Test
    void unseeded_random_values_are_fixed_for_a_position_and_host() {
        JinjaTemplate template = compile("{{ (2 ** 60) | random }}").orElseThrow();
        assertThat(template.evaluate(CONTEXT))
                .isEqualTo(template.evaluate(CONTEXT))
                .isNotEqualTo(template.evaluate(Templates.context(Map.of("inventory_hostname", Templates.text("b")))))
                .isNotEqualTo(template.evaluate(Templates.context(Map.of("item", Templates.text("b")))));
    }

    @Test
    void errors_have_a_position() {
        assertThat(evaluate("a\r\n{{ missing }}")).isEqualTo(new Binding.Undefined("missing"));
        assertThat(evaluate("{{ 'a'.getClass() }}")).isEqualTo(new Binding.Undefined("getClass"));
        assertThat(error("{{ lookup('url', 'x') }}").code()).isEqualTo(JinjaErrorCode.UNSUPPORTED);
    }

    @Test
    void limits_stop_the_evaluation() {
        for (String text : List.of(
                "{% macro m() %}{{ m() }}{% endmacro %}{{ m() }}",
                "{{ 'a' * 99999999 }}",
                "{{ range(999999) }}",
                "{% for a in range(2) %}{{ 'a' * 3000000 }}{% endfor %}{{ never.reached }}",
                "{% set a = [] | list %}{{ a.append(a) }}",
                "{% for a in range(999) %}{% for b in range(999) %}{% endfor %}{% endfor %}")) {
            assertThat(error(text).code()).as(text).isEqualTo(JinjaErrorCode.LIMIT);
        }
        assertThat(compile("{{ 1" + " + 1".repeat(9999) + " }}")).isEmpty();
    }

    @Test
    void omit_has_no_value() {
        assertThat(evaluate("{{ a | default(omit) }}")).isEqualTo(new Binding.Omitted());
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
                "(A|to_yaml)",
                "(A|from_json)",
                "(A|random(B))",
                "(A|union(B))",
                "(A|ipaddr(B))",
                "(A|truncate(B))",
                "A.pop(B)",
                "query('nested', A, B)",
                "query('subelements', A, B)",
                "query('sequence', A)",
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
                            .force()
                            .toString())
                    .as(text)
                    .doesNotContain("hunter2");
        }
    }
}
