package dev.rappel.ansible.modules.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.PlannedLink;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The systemctl calls that Ansible's service modules plan. */
class AnsibleUnitPlannerTest {
    private final AnsibleSystemdModule module = new AnsibleSystemdModule();

    private static ModuleCall<AnsibleSystemdArguments> call(String arguments) {
        return Arguments.call(AnsibleSystemdArguments.class, "{name: app, " + arguments + "}");
    }

    /** Returns the state of a loaded, running and enabled unit, except for these properties. */
    private AnsibleUnitState state(ModuleCall<AnsibleSystemdArguments> call, String properties) throws Failure {
        String output =
                "--\nLoadState=loaded\nActiveState=active\nUnitFileState=enabled\n" + properties.replace(' ', '\n');
        return ((ObservationMethod.Scripted<AnsibleUnitState>) module.observe(call))
                .reader()
                .read(new ScriptResult(0, output, ""));
    }

    private static String describe(Change<AnsibleUnitState> change) {
        return switch (change) {
            case Change.None<AnsibleUnitState> _ -> "nothing";
            case Change.Blocked<AnsibleUnitState> _ -> "blocked";
            case Change.Some<AnsibleUnitState> some ->
                some.acts().stream()
                        .map(act -> act.description() + (act.disrupts() ? "!" : ""))
                        .collect(Collectors.joining(" "));
        };
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "state: started | NeedDaemonReload=yes | nothing",
                "state: started | ActiveState=activating | nothing",
                "state: started | ActiveState=failed | start",
                "state: restarted | NeedDaemonReload=yes | restart!",
                "state: restarted, daemon_reload: true | Type=notify | daemon-reload restart!",
                "state: restarted | ActiveState=inactive | start",
                "state: reloaded | CanReload=yes | reload!",
                "state: reloaded | CanReload=no | blocked",
                "state: reloaded | CanReload=no ActiveState=inactive | start",
                "state: stopped | ActiveState=deactivating | stop!",
                "state: stopped | ActiveState=inactive Job=7 | stop!",
                "state: restarted | ActiveState=inactive Job=7 | restart!",
                "state: started | ActiveState=inactive Job=7 | start",
                "state: stopped | ActiveState=failed | nothing",
                "state: stopped | LoadState=not-found UnitFileState= | blocked",
                "state: started | LoadState=not-found ActiveState=inactive UnitFileState= generated=yes | start",
                "state: started | LoadState=masked ActiveState=inactive UnitFileState=masked | blocked",
                "enabled: true | UnitFileState=static | nothing",
                "enabled: true | UnitFileState=enabled-runtime | enable",
                "enabled: false | UnitFileState=static | disable",
                "enabled: true | UnitFileState=indirect | enable",
                "enabled: true | UnitFileState=alias has_links=yes | nothing",
                "enabled: false | UnitFileState=indirect | nothing",
                "enabled: false | UnitFileState=indirect has_links=yes | disable",
                "masked: true | LoadState=not-found UnitFileState= | mask",
                "masked: true, enabled: false, state: stopped | Type=simple | mask stop!",
                "masked: false, enabled: true, state: started | LoadState=masked ActiveState=inactive UnitFileState=masked | unmask enable start"
            })
    void plans_what_ansible_does(String arguments, String properties, String expected) throws Failure {
        var call = call(arguments);
        assertThat(describe(module.diff(state(call, properties), call))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "state: restarted, daemon_reload: true | restart | Type=notify | nothing",
                "state: restarted | start | Type=notify | nothing",
                "state: reloaded | reload | Type=notify | nothing",
                "state: started | start | ActiveState=inactive Type=oneshot | nothing",
                "enabled: false | disable | UnitFileState=static | nothing",
                "state: stopped | stop | TriggeredBy=app.socket | nothing",
                "state: stopped | stop | Type=notify | stop!"
            })
    void repeats_only_a_stop_that_did_not_last(String arguments, String finished, String properties, String expected)
            throws Failure {
        var call = call(arguments).done(new ResultBuilder().put(finished, true).fields());
        assertThat(describe(module.diff(state(call, properties), call))).isEqualTo(expected);
    }

    @Test
    void starts_a_unit_that_an_earlier_task_creates() throws Failure {
        var call = call("state: started, enabled: true, daemon_reload: true");
        var missing = state(call, "LoadState=not-found ActiveState=inactive UnitFileState=");
        var predicted = module.predict(
                missing, call, List.of(Act.quiet(Act.Kind.CREATE, "/etc/systemd/system/app.service", "")));
        assertThat(describe(module.diff(predicted, call))).isEqualTo("daemon-reload enable start");
    }

    @Test
    void a_daemon_reload_can_be_rolled_back_but_is_not_reported_as_a_change() throws Failure {
        var call = call("state: started, daemon_reload: true");
        var change = (Change.Some<AnsibleUnitState>) module.diff(state(call, "NeedDaemonReload=yes"), call);
        assertThat(change.acts()).extracting(Act::kind).containsExactly(Act.Kind.CHANGE);
        assertThat(module.result(change.promised(), call).fields()).containsEntry("changed", new Value.Bool(false));
    }

    @Test
    void disables_a_unit_that_an_earlier_task_links() throws Failure {
        var call = call("enabled: false");
        var disabled = state(call, "UnitFileState=disabled");
        String path = "/etc/systemd/system/other.service";
        Act link = Act.quiet(Act.Kind.CREATE, path, "").withEffects(List.of(new PlannedLink(path, "app.service")));
        var change = module.diff(module.predict(disabled, call, List.of(link)), call);
        assertThat(describe(change)).isEqualTo("disable");
        Act disable = ((Change.Some<AnsibleUnitState>) change).acts().getFirst();
        assertThat(describe(module.diff(module.predict(disabled, call, List.of(link, disable)), call)))
                .isEqualTo("nothing");
    }
}
