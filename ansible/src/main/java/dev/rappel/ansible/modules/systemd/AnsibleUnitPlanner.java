package dev.rappel.ansible.modules.systemd;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.DaemonReload;
import dev.rappel.modules.systemd.UnitAction;
import dev.rappel.modules.systemd.UnitBlockers;
import dev.rappel.modules.systemd.UnitChangePlanner;
import dev.rappel.modules.systemd.UnitFileActions;
import dev.rappel.modules.systemd.UnitName;
import dev.rappel.modules.systemd.UnitReload;
import dev.rappel.modules.systemd.UnitScripts;
import dev.rappel.modules.systemd.UnitState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Plans the {@code systemctl} calls that Ansible makes for a task, in Ansible's order. */
final class AnsibleUnitPlanner {
    /** The field of {@link ModuleCall#done} that records the daemon-reload. Other acts are recorded by their verb. */
    static final String MANAGER_RELOADED = "manager_reloaded";

    private static final String JOB = "# Runs a job of a unit\nu=$1 nl='\n'\n" + UnitScripts.DEPENDENTS
            + ScriptFactory.text(AnsibleUnitPlanner.class, "unit-job.sh");

    private final AnsibleUnitState state;
    private final UnitState unit;
    private final AnsibleSystemdArguments args;
    private final Set<String> done;

    AnsibleUnitPlanner(AnsibleUnitState state, ModuleCall<AnsibleSystemdArguments> call) {
        this.state = state;
        this.unit = state.unit();
        this.args = call.args();
        this.done = call.done().orElseGet(ModuleCall::nothing).fields().keySet();
    }

    Change<AnsibleUnitState> plan() {
        List<UnitAction> actions = Stream.of(masking(), enabling(), job())
                .flatMap(Optional::stream)
                .toList();
        Optional<Change<AnsibleUnitState>> blocked = done.isEmpty() ? blocker(actions) : Optional.empty();
        if (blocked.isPresent()) {
            return blocked.get();
        }
        List<Act> acts = new ArrayList<>();
        // A reload that changes nothing is not journalled, so the record of a later act implies it.
        if (args.reloadsManager() && done.isEmpty()) {
            acts.add(DaemonReload.act(unit, args.daemonReexec()));
        }
        actions.stream().map(this::act).forEach(acts::add);
        if (acts.isEmpty()) {
            return new Change.None<>();
        }
        return new Change.Some<>(
                acts,
                new AnsibleUnitState(unit, state.status(), state.predicted(), !actions.isEmpty()),
                state.predicted() ? Set.of("status") : Set.of());
    }

    private boolean isDone(UnitAction... actions) {
        return Stream.of(actions).map(UnitAction::word).anyMatch(done::contains);
    }

    private Optional<UnitAction> masking() {
        return args.masked()
                .filter(masked -> masked != state.isMasked() && !isDone(UnitAction.MASK, UnitAction.UNMASK))
                .map(masked -> masked ? UnitAction.MASK : UnitAction.UNMASK);
    }

    private Optional<UnitAction> enabling() {
        Optional<UnitAction> masking = masking();
        boolean enabled = state.isEnabled() && !masking.equals(Optional.of(UnitAction.MASK));
        // A mask hides whether the unit is enabled.
        boolean hidden = masking.equals(Optional.of(UnitAction.UNMASK));
        return args.enabled()
                .filter(wanted -> (hidden || wanted != enabled) && !isDone(UnitAction.ENABLE, UnitAction.DISABLE))
                .map(wanted -> wanted ? UnitAction.ENABLE : UnitAction.DISABLE);
    }

    /**
     * A start is not repeated if the process has exited since. A stop is, because later tasks rely on it, unless the
     * unit was only asked to stop or is started on demand.
     */
    private Optional<UnitAction> job() {
        boolean hasStopped = isDone(UnitAction.STOP) && (args.noBlock() || unit.onDemand());
        if (hasStopped || isDone(UnitAction.START, UnitAction.RESTART, UnitAction.RELOAD)) {
            return Optional.empty();
        }
        return args.state().flatMap(wanted -> UnitAction.toReach(wanted, unit, state.isRunning()));
    }

    /** Returns the error that systemctl is known to report. */
    private Optional<Change<AnsibleUnitState>> blocker(List<UnitAction> actions) {
        if (!state.exists() && (args.state().isPresent() || args.enabled().isPresent())) {
            // Roles search the message for these words.
            return UnitBlockers.untilChanged(
                    "Could not find the requested service " + args.name().orElseThrow() + ": host",
                    "install the unit in an earlier task, or correct its name");
        }
        boolean masked = args.masked().orElse(state.isMasked());
        if (masked
                && (actions.contains(UnitAction.START)
                        || actions.contains(UnitAction.RESTART)
                        || actions.contains(UnitAction.ENABLE))) {
            return UnitBlockers.masked(unit);
        }
        boolean filesPending = args.reloadsManager() || actions.stream().anyMatch(UnitAction::isAboutLinks);
        if (filesPending || state.isMasked()) {
            return Optional.empty();
        }
        if (state.exists()
                && !unit.known()
                && !unit.get("LoadState").equals("not-found")
                && !unit.get("LoadError").isEmpty()) {
            return UnitBlockers.untilChanged(
                    "Error loading unit file '" + args.name().orElseThrow() + "': " + unit.get("LoadError"),
                    "correct the unit; `systemd-analyze verify " + unit.unit() + "` shows the details");
        }
        return actions.contains(UnitAction.RELOAD)
                ? UnitBlockers.ofReload(unit, Change.Lifted.BY_ACTS)
                : Optional.empty();
    }

    private Act act(UnitAction action) {
        Act act;
        if (action.isAboutLinks()) {
            act = UnitChangePlanner.act(unit, action, UnitFileActions.CHANGE, args.force() ? "--force" : "");
        } else if (action == UnitAction.RELOAD) {
            act = UnitReload.act(unit, Optional.of(args.deadline()));
        } else {
            act = UnitChangePlanner.job(unit, action, new Step.Run(jobScript(args, action, false)));
        }
        return act.withAddedEffects(List.of(StatusBefore.of(state.status())));
    }

    static Script jobScript(AnsibleSystemdArguments args, UnitAction action, boolean noBlock) {
        String name = UnitName.withType(args.name().orElseThrow());
        return Script.of(
                JOB,
                args.deadline(),
                ScriptFactory.values(Stream.of(name, action.word(), noBlock ? "--no-block" : "")));
    }
}
