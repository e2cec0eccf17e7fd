package dev.rappel.ansible.modules.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.control.PauseModule;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of Ansible's control modules. */
class AnsibleControlModulesTest {
    private static <A extends Record, S> Map<String, Value> result(Module<A, S> module, ModuleCall<A> call)
            throws Exception {
        return module.result(Rounds.observe(new LocalHost(), module, call), call)
                .fields();
    }

    private static <A extends Record, S> Map<String, Value> result(Module<A, S> module, String yaml) throws Exception {
        return result(module, Arguments.call(module.spec().record(), yaml));
    }

    @Test
    void messages_have_defaults() throws Exception {
        assertThat(result(new AnsibleDebugModule(), "{}")).containsEntry("msg", new Value.Text("Hello world!"));
        assertThat(result(new AnsibleFailModule(), "{}"))
                .containsEntry("failed", new Value.Bool(true))
                .containsKey("msg");
    }

    @Test
    void cacheable_is_not_a_variable_and_strings_stay_strings() throws Exception {
        assertThat(result(new AnsibleSetFactModule(), "facts: {cacheable: true, on_disk: 'yes'}"))
                .containsEntry(
                        "ansible_facts",
                        new ResultBuilder().put("on_disk", "yes").fields());
    }

    @Test
    void an_assertion_reports_its_first_false_condition() throws Exception {
        var judged = List.of(
                new ModuleCall.Judged("a", Optional.of(true), ModuleCall.nothing()),
                new ModuleCall.Judged("b", Optional.of(false), ModuleCall.nothing()));
        var args = Arguments.of(AnsibleAssertModule.Arguments.class, "{that: [a, b], fail_msg: broken}");
        var call = new ModuleCall<>(args, Map.of("that", judged), Map.of(), Map.of(), Set.of(), Optional.empty());
        assertThat(result(new AnsibleAssertModule(), call))
                .containsEntry("failed", new Value.Bool(true))
                .containsEntry("assertion", new Value.Text("b"))
                .containsEntry("msg", new Value.Text("broken"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "seconds: 0 | 1s",
                "seconds: 2.9 | 2s",
                "minutes: '2' | 2m",
                "seconds: 3, prompt: Wait, echo: false | 3s"
            })
    void a_pause_lasts_whole_seconds(String arguments, String length) throws Exception {
        var call = Arguments.call(AnsiblePauseModule.Arguments.class, "{" + arguments + "}");
        var change = (Change.Some<PauseModule.Waited>) Rounds.diff(new LocalHost(), new AnsiblePauseModule(), call);
        assertThat(change.acts()).extracting(Act::subject).containsExactly(length);
    }
}
