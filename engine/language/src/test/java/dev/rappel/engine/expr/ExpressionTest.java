package dev.rappel.engine.expr;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpressionTest {
    private static final NameBindings ALL = NameBindings.of(Samples.VALUES);

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "db.version >= version('3.9')                    ; true",
                "db.version == version('3.10.0')                 ; true",
                "db.version < version('v3.10.1')                 ; true",
                "version('3.7.0-rc.2') < version('3.7.0')        ; true",
                "version('3.7.0-rc.10') > version('3.7.0-rc.9')  ; true",
                "version('3.7.0-alpha') < version('3.7.0-beta')  ; true",
                "db.version.minor == 10                          ; true",
                "version('3.6.14').patch                         ; 14",
                "string(db.version)                              ; 3.10",
                "db.size > filesize('2GB')                       ; true",
                "db.size.bytes                                   ; 2147483648",
                "db.lag > duration('89s')                        ; true",
                "db.lag == duration('0.5s') + duration('89.5s')  ; true",
                "db.lag                                          ; 1m30s",
                "count > 2 && load < 1.0                         ; true",
                "role == 'leader'                                ; true",
                "'a' in hosts && !('c' in hosts)                 ; true",
                "'client' in ports && ports.client == 2379       ; true",
                "ports['client']                                 ; 2379",
                "has(ports.peer) || result.rc == 0               ; true",
                "has(ports.peer) ? 1 : 2                         ; 2",
                "size(hosts) == 2 && hosts.size() == 2           ; true",
                "hosts[0] + '-' + name                           ; a-n1",
                "hosts.exists(h, h == 'b')                       ; true",
                "members.all(m, m.ready)                         ; false",
                "members.filter(m, m.ready).size()               ; 1",
                "answer.code == 200 && answer.by == name         ; true",
                "has(answer.nope)                                ; false",
                "name.startsWith('n') && name.matches('^n[0-9]$') ; true",
                "anything == '3'                                 ; true",
                "anything == null                                ; false",
                "'3' in [anything]                               ; true",
                "'a' in dyn(['a']) && !('b' in dyn({'a': 1}))    ; true",
                "duration(dyn('1m')) == duration('60s')          ; true",
                "token == 'hunter2'                              ; true",
                "zero != 0 && 1 / zero > 0                       ; false",
            })
    void gives(String text, String written) {
        EvaluationResult outcome = Samples.expression(text).evaluate(ALL);
        assertThat(outcome)
                .as(text)
                .isInstanceOfSatisfying(
                        EvaluationResult.Known.class,
                        known -> assertThat(known.value())
                                .isInstanceOfSatisfying(
                                        Value.Scalar.class,
                                        s -> assertThat(s.written()).isEqualTo(written)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "1 / zero                     ; R0420 ; 1 / zero",
                "9223372036854775807 + count  ; R0420 ; 9223372036854775807 + count",
                "ports.peer == 1              ; R0421 ; ports.peer",
                "ports['peer'] == 1           ; R0421 ; ports['peer']",
                "answer.nope == 1             ; R0421 ; answer.nope",
                "name == '' || hosts[7] == '' ; R0421 ; hosts[7]",
                "int(name) == 1               ; R0422 ; int(name)",
                "version(name) > db.version   ; R0422 ; version(name)",
                "anything == 3                ; R0423 ; anything == 3",
                "anything in [1, 2]           ; R0423 ; anything in [1, 2]",
            })
    void fails_at_run_time(String text, String code, String place) {
        assertThat(Samples.expression(text).evaluate(ALL))
                .isInstanceOfSatisfying(EvaluationResult.Failed.class, failed -> {
                    assertThat(failed.diagnostic().code().id()).isEqualTo(code);
                    assertThat(failed.diagnostic().span().orElseThrow().text()).isEqualTo(place);
                });
    }

    @Test
    void unknown_values_propagate_only_if_they_affect_the_result() {
        NameBindings later = ALL.withUnknown(Set.of("db.is_leader", "result", "db.version"));
        assertThat(Samples.expression("count > 5 && db.is_leader").evaluate(later))
                .isEqualTo(new EvaluationResult.Known(new Value.Bool(false)));
        assertThat(Samples.expression("db.is_leader || count == 3").evaluate(later))
                .isEqualTo(new EvaluationResult.Known(new Value.Bool(true)));
        assertThat(unknown("count == 3 && db.is_leader", later)).containsExactly("db.is_leader");
        assertThat(unknown("result.rc == 0 && db.version.minor > 3", later)).containsExactly("db.version", "result");
        assertThat(unknown("[result.rc].all(c, c == 0)", later)).containsExactly("result");
        assertThat(unknown("db.version", later)).containsExactly("db.version");
    }

    private static Iterable<String> unknown(String text, NameBindings bindings) {
        return ((EvaluationResult.Unknown) Samples.expression(text).evaluate(bindings)).names();
    }

    @Test
    void strings_derived_from_a_secret_are_secret_but_comparisons_are_not() {
        EvaluationResult text = Samples.expression("'Bearer ' + token").evaluate(ALL);
        assertThat(text).isEqualTo(new EvaluationResult.Known(new Value.Secret(new Value.Text("Bearer hunter2"))));
        assertThat(text.toString()).doesNotContain("hunter2");
        assertThat(Samples.expression("size(token)").evaluate(ALL).toString()).doesNotContain("7");
        assertThat(Samples.expression("token != ''").evaluate(ALL))
                .isEqualTo(new EvaluationResult.Known(new Value.Bool(true)));
    }

    @Test
    void a_secret_value_under_a_plain_name_is_a_secret_too() {
        NameBindings hidden = ALL.with("name", new Value.Secret(new Value.Text("hunter2")));
        assertThat(Samples.expression("name + '!'").evaluate(hidden).toString()).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"int(token) > 1", "ports[token] > 1", "version(token) > db.version"})
    void a_failure_does_not_leak_a_secret(String text) {
        EvaluationResult outcome = Samples.expression(text).evaluate(ALL);
        assertThat(outcome).isInstanceOf(EvaluationResult.Failed.class);
        assertThat(((EvaluationResult.Failed) outcome).diagnostic().title()).doesNotContain("hunter2");
        assertThat(outcome.toString()).doesNotContain("hunter2");
    }

    @Test
    void a_name_without_a_value_fails_only_where_it_is_needed() {
        NameBindings few = NameBindings.of(Map.of("count", new Value.Int(1)));
        assertThat(Samples.expression("count == 1 || name == ''").evaluate(few))
                .isEqualTo(new EvaluationResult.Known(new Value.Bool(true)));
        assertThat(code(Samples.expression("count == 2 || name == ''").evaluate(few)))
                .isEqualTo("R0425");
    }

    @Test
    void a_type_mismatch_names_the_variable() {
        NameBindings odd = ALL.with("count", new Value.Text("many"));
        EvaluationResult outcome = Samples.expression("count > 1").evaluate(odd);
        assertThat(code(outcome)).isEqualTo("R0422");
        assertThat(outcome.toString()).contains("`count`").doesNotContain("many");
    }

    @Test
    void enforces_the_iteration_limit() {
        String ten = "[1,2,3,4,5,6,7,8,9,0]";
        String deep = "a+b+c+d+e+f == -1";
        for (char v : "fedcba".toCharArray()) {
            deep = ten + ".exists(" + v + ", " + deep + ")";
        }
        assertThat(code(Samples.expression(deep).evaluate(ALL))).isEqualTo("R0424");
    }

    @Test
    void checks_the_result_type_at_load_time() {
        DiagnosticCollector problems = new DiagnosticCollector();
        assertThat(Samples.read("name", ValueType.Simple.BOOL, problems)).isEmpty();
        assertThat(problems.sorted().getFirst().code()).isEqualTo(ExpressionErrorCode.WRONG_RESULT);
        assertThat(Samples.read("name", ValueType.Simple.TEXT, new DiagnosticCollector()))
                .isPresent();
        assertThat(Samples.read("db.version", ValueType.Simple.VERSION, new DiagnosticCollector()))
                .isPresent();
        assertThat(Samples.read("anything", ValueType.Simple.BOOL, new DiagnosticCollector()))
                .isPresent();
    }

    @Test
    void checks_a_dynamic_result_at_run_time() {
        Expression condition = Samples.read("anything", ValueType.Simple.BOOL, new DiagnosticCollector())
                .orElseThrow();
        assertThat(code(condition.evaluate(ALL))).isEqualTo("R0422");
        assertThat(condition.evaluate(ALL.with("anything", new Value.Bool(true))))
                .isEqualTo(new EvaluationResult.Known(new Value.Bool(true)));
    }

    @Test
    void lists_the_referenced_variables() {
        assertThat(Samples.expression("members.all(m, m.ready) && db.version.minor > count")
                        .names())
                .containsExactly("members", "db.version", "count");
    }

    @Test
    void reports_the_values_read_by_their_full_path() {
        assertThat(Samples.expression(
                                "members.all(m, m.ready) && answer.code < ports.client" + " && db.version.minor > 3")
                        .read(ALL)
                        .keySet())
                .containsExactly("members", "answer.code", "ports.client", "db.version");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "version", "int", "string", "list", "map", "type", "duration", "timestamp", "bool",
                "size", "double", "dyn", "null_type", "matches", "google", "bytes", "has", "all"
            })
    void a_variable_may_be_called_like_a_type_or_a_function(String name) {
        NameScope scope = NameScope.empty().with(name, ValueType.Simple.INT);
        DiagnosticCollector problems = new DiagnosticCollector();
        Expression expression = CelExpression.compile(
                        name + " == 4",
                        (_, _) -> new dev.rappel.engine.text.SourceText("x", "").all(),
                        scope,
                        ValueType.Simple.BOOL,
                        problems)
                .orElseThrow(() -> new AssertionError(problems.sorted().toString()));
        assertThat(expression.evaluate(NameBindings.of(Map.of(name, new Value.Int(4)))))
                .isEqualTo(new EvaluationResult.Known(new Value.Bool(true)));
    }

    private static String code(EvaluationResult outcome) {
        assertThat(outcome).isInstanceOf(EvaluationResult.Failed.class);
        return ((EvaluationResult.Failed) outcome).diagnostic().code().id();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "answer.changed                                   ; answer.changed  ; true",
                "ports['client'] == 1                             ; ports.client    ; true",
                "(answer) . changed == true                       ; answer.changed  ; true",
                "name == 'answer.changed' && answer.code == 1     ; answer.changed  ; false",
                "answer.changed_at == 1                           ; answer.changed  ; false",
                "answer.answer.changed == true                    ; answer.changed  ; false",
                "members[0].ready                                 ; members.*.ready ; true",
                "members.exists(m, count > 1 && m.ready)          ; members.*.ready ; true",
                "members.filter(m, count > 1).all(n, n.ready)     ; members.*.ready ; true",
                "members.size() > 1 ? answer.ready == 1 : false   ; members.*.ready ; false",
                "members.exists(answer, answer.ready)             ; answer.ready    ; false",
            })
    void finds_the_fields_that_it_selects(String text, String path, boolean selects) {
        String[] steps = path.split("\\.", -1);
        assertThat(Samples.expression(text).selects(steps[0], Arrays.copyOfRange(steps, 1, steps.length)))
                .isEqualTo(selects);
    }
}
