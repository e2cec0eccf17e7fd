package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the services of a machine that have started between the plan of a reversal and the restoration of the last file,
 * as when the host crashes in its rollback. Any later start loads the restored files.
 */
public final class LateStarts {
    private final MachineObserver observer;
    private final MachineStates planned;
    private final SubjectDecisions subjects;
    private final MemberRestarts members;

    LateStarts(MachineObserver observer, MachineStates planned, SubjectDecisions subjects, MemberRestarts members) {
        this.observer = observer;
        this.planned = planned;
        this.subjects = subjects;
        this.members = members;
    }

    /** Returns a further change for each restart that the changes of the reversal lack. */
    public List<Entry> restartsBesides(List<Entry> reverted) throws Failure, InterruptedException {
        List<Entry> own = reverted.stream()
                .filter(change -> change.on().equals(planned.on()))
                .toList();
        MachineStates states = observer.afterNewStarts(planned).orElse(planned);
        UnitDecisions units = new UnitDecisions(states, observer.mode(), subjects);
        List<Entry> restarts = new ArrayList<>(members.besides(own, units));
        Set<Disruption.Target> controlled = MemberRestarts.controlledBy(
                Stream.concat(own.stream(), restarts.stream()).toList());
        List<String> started = Invocations.of(states.now()).startedSince(Invocations.of(planned.now()));
        boolean booted = Invocations.of(states.now()).hasBootedSince(Invocations.of(planned.now()));
        units.all().stream()
                .filter(unit -> unit.goal() == UnitRules.Goal.RUNNING
                        && unit.load().isPresent()
                        && (started.contains(unit.name()) || (booted && unit.isDown())))
                // The scripts of a reverted package start its units with the restored files.
                .filter(unit -> unit.invocationIfOnlyPackageLoaded().isEmpty())
                .filter(unit -> unit.history().names().stream()
                        .map(Disruption.Unit::new)
                        .noneMatch(controlled::contains))
                .forEach(unit -> restarts.add(StandIns.restart(unit.source(), unit.name())));
        return restarts;
    }
}
