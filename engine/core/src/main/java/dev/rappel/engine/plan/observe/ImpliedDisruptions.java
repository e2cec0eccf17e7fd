package dev.rappel.engine.plan.observe;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adds the disruptions that only a service guard can recognize to a module's change, in plans and in runs. */
public final class ImpliedDisruptions {
    private ImpliedDisruptions() {}

    /** Returns the change with the effects that the guards add to its acts. */
    public static <S> Change<S> addTo(Change<S> change, List<ServiceGuard> guards, HostObserver.Host host)
            throws Failure, InterruptedException {
        return addTo(change, List.of(), guards, host);
    }

    /** @param earlier the planned acts that the host does not show yet */
    public static <S> Change<S> addTo(
            Change<S> change, List<Act> earlier, List<ServiceGuard> guards, HostObserver.Host host)
            throws Failure, InterruptedException {
        if (!(change instanceof Change.Some<S> some)) {
            return change;
        }
        List<Act> acts = new ArrayList<>();
        for (Act declared : some.acts()) {
            Act act = declared;
            for (ServiceGuard guard : act.kind().changes() ? guards : List.<ServiceGuard>of()) {
                act = HostObserver.at(host, guard.withImpliedEffects(act, earlier));
            }
            acts.add(act);
        }
        return new Change.Some<>(acts, some.promised(), some.unknown());
    }

    /**
     * Returns an act that has what a start of a change's units would now imply, as a kubelet's does after an edit of a
     * manifest. No journal can have that, because it depends on what has happened since.
     */
    public static Act ofStartingUnits(Entry change, List<ServiceGuard> guards, HostAccess host)
            throws Failure, InterruptedException {
        List<Effect> starts = change.undoTargets().stream()
                .filter(Disruption.Unit.class::isInstance)
                .<Effect>map(ServiceStart::new)
                .toList();
        Act act = Act.quiet(Act.Kind.CHANGE, "", "").withEffects(starts);
        for (ServiceGuard guard : guards) {
            act = HostObserver.at(() -> host, guard.withImpliedEffects(act, List.of()));
        }
        return CommandRules.withInferredEffects(act);
    }

    /** Returns the steps that wait until the {@linkplain Disruption.Delayed delayed} disruptions of an act have begun. */
    public static List<Step> waits(Act act) {
        return act.effects(Disruption.Delayed.class)
                .map(Disruption.Delayed::await)
                .toList();
    }

    /** Appends the acts' {@link #waits} to their rollback, which interrupts the same targets. */
    public static Undo withWaits(Undo undo, List<Act> acts) {
        if (!(undo instanceof Undo.Steps(var steps, var then, var tidy))) {
            return undo;
        }
        Stream<Step> waits = acts.stream().flatMap(act -> waits(act).stream());
        return new Undo.Steps(Stream.concat(steps.stream(), waits).toList(), then, tidy);
    }
}
