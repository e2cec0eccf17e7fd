package dev.rappel.ansible.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.systemd.SystemdArguments;
import dev.rappel.modules.systemd.SystemdModule;
import dev.rappel.modules.systemd.SystemdSpec;
import dev.rappel.testkit.MemoryHost;
import dev.rappel.testkit.Rounds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the native and the Ansible module plan for a unit that has a job in flight. */
class SettledUnitReaderTest {
    private final SystemdModule systemd = new SystemdModule(SystemdSpec.SYSTEMD);
    private final AnsibleSystemdModule ansible = new AnsibleSystemdModule();

    private static <A extends Record> ModuleCall<A> call(Class<A> type, String arguments) {
        return Arguments.call(type, "{name: app, " + arguments + "}");
    }

    /** @param states the unit's ActiveState at each query, with + if it has a job; the last one persists */
    private static <A extends Record, S> String plan(Module<A, S> module, ModuleCall<A> call, String states)
            throws Failure, InterruptedException {
        Deque<String> remaining = new ArrayDeque<>(List.of(states.split(" ", -1)));
        String query =
                ((ObservationMethod.Scripted<S>) module.observe(call)).script().text();
        MemoryHost host = new MemoryHost("host");
        host.onScript(query, _ -> {
            String state = remaining.size() > 1 ? remaining.remove() : remaining.element();
            return new ScriptResult(0, "--\nLoadState=loaded\nActiveState=" + state.replace("+", "\nJob=7") + "\n", "");
        });
        return Rounds.diff(host, module, call) instanceof Change.Some<S> some
                ? some.acts().stream().map(Act::description).collect(Collectors.joining(" "))
                : "nothing";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restarted | deactivating+ deactivating+ active | restart",
                "restarted | deactivating+ activating+ | restart",
                "restarted | deactivating+ inactive+ | restart",
                "restarted | deactivating+ inactive | start",
                "started | deactivating+ active | nothing",
                "started | active+ deactivating+ inactive | start",
                "started | deactivating failed | start",
                "reloaded | deactivating+ activating+ active | reload",
                "stopped | deactivating+ inactive | nothing",
                "stopped | deactivating+ active | stop",
                "stopped | inactive+ | stop"
            })
    void acts_follow_from_the_result_of_the_job(String wanted, String states, String expected) throws Exception {
        assertThat(plan(systemd, call(SystemdArguments.class, "state: " + wanted), states))
                .isEqualTo(expected);
        assertThat(plan(ansible, call(AnsibleSystemdArguments.class, "state: " + wanted), states))
                .isEqualTo(expected);
    }

    @Test
    void the_wait_ends_at_the_deadline() {
        String arguments = "state: started, deadline: 10m";
        assertThatThrownBy(() -> plan(systemd, call(SystemdArguments.class, arguments), "deactivating+"))
                .hasMessageContaining("systemd is still busy with app.service");
        assertThatThrownBy(() -> plan(ansible, call(AnsibleSystemdArguments.class, arguments), "deactivating+"))
                .hasMessageContaining("systemd is still busy with app.service");
    }

    @Test
    void a_task_without_a_state_does_not_wait() throws Exception {
        assertThat(plan(systemd, call(SystemdArguments.class, "enabled: true, deadline: 10ms"), "deactivating+"))
                .isEqualTo("enable");
    }

    @Test
    void no_block_does_not_wait_for_its_own_job() throws Exception {
        var call = call(AnsibleSystemdArguments.class, "state: stopped, no_block: true, deadline: 10ms")
                .done(new ResultBuilder().put("stop", true).fields());
        assertThat(plan(ansible, call, "deactivating+")).isEqualTo("nothing");
    }
}
