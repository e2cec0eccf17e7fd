package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultlessModule;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.change.options.KeepsStartConditions;
import dev.rappel.modules.etcd.member.discovery.FileRevert;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives a member priority over other processes on its host. */
public final class PriorityModule implements ResultlessModule<PriorityArguments, PriorityState> {
    public static final ModuleSpec<PriorityArguments> SPEC =
            ModuleSpec.of("etcd.priority", PriorityArguments.class, """
                Sets the member's I/O, CPU and OOM priorities: immediately for all threads of the running \
                process, without a restart, and in a drop-in of its unit for the next start. The plan lists \
                the settings that the disk's I/O scheduler ignores. A static pod is skipped.\
                """, """
                - name: Prioritize etcd on its host
                  etcd.priority:
                    settings: {Nice: -10, OOMScoreAdjust: -900}
                  become: true
                """);

    @Override
    public ModuleSpec<PriorityArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<PriorityState> observe(ModuleCall<PriorityArguments> call) {
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading(ProbeScripts.FUNCTIONS + text("priority.sh"), unit(call)), PriorityState::parse);
    }

    private static String text(String file) {
        return ScriptFactory.text(PriorityModule.class, file);
    }

    private static String unit(ModuleCall<PriorityArguments> call) {
        return MemberDiscovery.fullName(call.args().unit());
    }

    @Override
    public Change<PriorityState> diff(PriorityState state, ModuleCall<PriorityArguments> call) {
        Map<String, String> wanted = call.args().settings();
        if (state.isPod()) {
            return new Change.None<>();
        }
        if (!state.isUnit() || state.runsOther()) {
            return new Change.Blocked<>(
                    unit(call) + " does not run etcd itself",
                    "set etcd_unit to the unit that runs etcd, or omit `disk` from `tune`");
        }
        List<String> missing = state.missing(wanted);
        boolean differs = !state.installed().equals(call.args().dropIn());
        if (!differs && missing.isEmpty()) {
            return new Change.None<>();
        }
        List<String> description = new ArrayList<>();
        description.add(
                wanted.isEmpty()
                        ? "revert to the unit's own priorities"
                        : missing.isEmpty() ? "priorities applied at the next start" : String.join(", ", missing));
        List<String> fixed = state.fixed(wanted);
        if (!fixed.isEmpty()) {
            description.add("deferred to its next start: "
                    + String.join(", ", fixed)
                    + ", which root cannot change on this host");
        }
        description.addAll(state.ignored(wanted));
        if (differs && state.installed().isEmpty()) {
            description.add("new drop-in, 0644, root:root");
        }
        Act act = new Act(
                Act.Kind.CHANGE,
                unit(call),
                String.join("\n", description),
                differs
                        ? Optional.of(new Act.Difference(
                                new Value.Text(state.installed()),
                                new Value.Text(call.args().dropIn())))
                        : Optional.empty(),
                false,
                List.of(set(call, call.args().dropIn())));
        return new Change.Some<>(
                List.of(act.withEffects(List.of(new KeepsStartConditions()))), state.with(call.args()), Set.of());
    }

    private static Step set(ModuleCall<PriorityArguments> call, String dropIn) {
        return ScriptFactory.step(
                ProbeScripts.FUNCTIONS
                        + text("priority-set.sh")
                        + ScriptFactory.text(MemberDiscovery.class, "since.sh"),
                unit(call),
                dropIn);
    }

    @Override
    public Undo undo(PriorityState before, ModuleCall<PriorityArguments> call, Change.Some<PriorityState> change) {
        FileRevert revert = FileRevert.ofGenerated(
                "/etc/systemd/system/" + unit(call) + ".d/50-priority.conf",
                before.installed(),
                call.args().dropIn());
        return new Undo.Steps(List.of(revert.preserving(set(call, before.installed())), revert.inspection()));
    }

    @Override
    public Optional<Message> message(PriorityState state, ModuleCall<PriorityArguments> call) {
        return state.isPod()
                ? Optional.of(new Message(
                        new Value.Text("skipped: etcd is a static pod, whose priorities the kubelet sets"), 0))
                : Optional.empty();
    }
}
