package dev.rappel.engine.plan.undo;

import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HadProcesses;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.ledger.UndoOptions;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides how the units of one machine end as they were before the run, from its {@link MachineStates}.
 *
 * <ol>
 *   <li>A unit that did not run is stopped before its files are reverted, and is not started.
 *   <li>One that someone has stopped since stays stopped.
 *   <li>One that ran is started if it is down, and restarted if the run has made it load something that is reverted.
 *   <li>Where the earlier state is unknown, the recorded steps decide.
 * </ol>
 */
final class UnitRules {
    private static final String SCRIPT = ShellResource.compact(UnitRules.class, "restore-unit.sh");

    /** Generous, because systemd enforces the unit's own limits. */
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    /** The state in which a unit must end. */
    enum Goal {
        RUNNING,
        NOT_RUNNING,
        STOPPED_SINCE,
        SKIPPED,
        AS_RECORDED
    }

    private final MachineStates states;
    private final UndoOptions options;
    private final boolean undo;

    /** The changes that have stopped, started or reloaded each unit, oldest first. */
    private final SequencedMap<String, List<Entry>> chains = new LinkedHashMap<>();

    UnitRules(MachineStates states, UndoOptions options, boolean undo) {
        this.states = states;
        this.options = options;
        this.undo = undo;
        for (Entry change : states.changes()) {
            Subjects.units(change)
                    .forEach(unit -> chains.computeIfAbsent(canonical(unit), _ -> new ArrayList<>())
                            .add(change));
        }
        Set<String> created = createdUnitFiles();
        new TreeMap<>(states.now(SubjectQuery.UNITS).attributes()).forEach((unit, state) -> {
            if (state.equals("failed") && ranBefore().contains(unit)) {
                chains.putIfAbsent(unit, List.of());
            } else if (!chains.containsKey(unit)
                    && created.contains(unit.replaceFirst("@.*\\.", "@."))
                    && goal(unit) == Goal.NOT_RUNNING) {
                // A socket or a timer has started it. Units are stopped in reverse order, so it follows them.
                chains.putFirst(unit, List.of());
            }
        });
    }

    private Set<String> createdUnitFiles() {
        return states.changes().stream()
                .filter(change -> change.undo() instanceof Undo.Steps)
                .flatMap(change -> change.acts().stream())
                .filter(act -> act.kind() == Act.Kind.CREATE)
                .map(Act::place)
                .filter(path -> path.matches(".*/systemd/system/[^/]+") && !options.skips(path))
                .map(path -> path.substring(path.lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
    }

    /** Returns the services that were active before the run, whether it has touched them or not. */
    Set<String> ranBefore() {
        HostRecord.State before = states.at(Moment.BEFORE, SubjectQuery.UNITS);
        return before.attributes().keySet().stream()
                .filter(unit -> unit.endsWith(".service") && before.get(unit).equals("active") && !options.skips(unit))
                .collect(Collectors.toSet());
    }

    SequencedSet<String> units() {
        return chains.sequencedKeySet();
    }

    List<Entry> chain(String unit) {
        return chains.getOrDefault(unit, List.of());
    }

    /** Resolves an alias, such as {@code sshd.service}. */
    String canonical(String name) {
        String id = states.now(SubjectQuery.unit(name)).get("Id");
        return id.isEmpty() ? name : id;
    }

    /** Returns the ActiveState of a unit; empty if it is unknown. */
    private String state(String unit, Function<String, HostRecord.State> moment) {
        return chain(unit).stream()
                .flatMap(change -> Subjects.units(change).stream())
                .filter(name -> canonical(name).equals(unit))
                .map(name -> moment.apply(SubjectQuery.unit(name)).get("ActiveState"))
                .filter(state -> !state.isEmpty())
                .findFirst()
                .orElseGet(() -> moment.apply(SubjectQuery.UNITS).get(unit));
    }

    boolean isDown(String unit) {
        return Set.of("inactive", "failed").contains(state(unit, states::now));
    }

    Goal goal(String unit) {
        List<Entry> chain = chain(unit);
        if (options.skips(unit)
                || chain.stream()
                        .flatMap(change -> Subjects.units(change).stream())
                        .anyMatch(name -> canonical(name).equals(unit) && options.skips(name))) {
            return Goal.SKIPPED;
        } else if (state(unit, states::now).isEmpty()
                || chain.stream().anyMatch(change -> !(change.undo() instanceof Undo.Steps) && !isProgram(change))) {
            return Goal.AS_RECORDED; // A module that has given up a member's undo knows why.
        }
        HostRecord.State initial = states.at(Moment.BEFORE, SubjectQuery.UNITS);
        boolean listed = initial.isKnown() && unit.matches(".*\\.(service|socket|timer|path|target)");
        String before = listed ? initial.attributes().getOrDefault(unit, "inactive") : inferState(unit);
        if (before.equals("inactive") || before.equals("failed")) {
            return Goal.NOT_RUNNING;
        }
        return undo && isStoppedSince(unit)
                ? Goal.STOPPED_SINCE
                : before.equals("active") ? Goal.RUNNING : Goal.AS_RECORDED;
    }

    /** Returns what the changes show of a unit's earlier state, for want of a record. */
    private String inferState(String unit) {
        String owner = states.now("owner " + unit).get("package");
        if (states.changes().stream()
                .flatMap(change -> Subjects.packages(change).stream())
                .anyMatch(
                        change -> change.name().equals(owner) && change.before().isEmpty())) {
            return "inactive";
        }
        return chain(unit).getFirst().acts().stream()
                        .anyMatch(
                                act -> act.effects(HadProcesses.class).findAny().isPresent())
                ? "active"
                : "";
    }

    private boolean isStoppedSince(String unit) {
        String left = state(unit, subject -> states.at(Moment.AFTER, subject));
        boolean leftRunning = left.isEmpty()
                ? !chain(unit).isEmpty()
                        && chain(unit).getLast().hasSucceeded()
                        && chain(unit).getLast().loadsService()
                : left.equals("active");
        return leftRunning
                && state(unit, states::now).equals("inactive")
                && (!states.isReverting()
                        || state(unit, subject -> states.at(Moment.UNDO, subject))
                                .equals("inactive"));
    }

    /** Whether it is a command or a change to packages, which has no undo of its own for the units that it affects. */
    static boolean isProgram(Entry change) {
        return (change.isIrreversible() && change.hasSideEffects())
                || !Subjects.packages(change).isEmpty();
    }

    static boolean onlyReloads(Entry change) {
        return change.onlyReloads()
                || change.acts().stream()
                        .anyMatch(act ->
                                act.effects(InferredReload.class).findAny().isPresent());
    }

    /** @param action stop, restart or reload */
    static Step step(String unit, String action) {
        return new Step.Run(Script.of(SCRIPT, TIMEOUT, new Value.Text(unit), new Value.Text(action)));
    }

    /** Returns an act on a unit, with the effects that the guards need. */
    static Act act(String unit, String action, String why) {
        Disruption.Unit target = new Disruption.Unit(unit);
        List<Effect> effects = switch (action) {
            case "start" -> List.of(new ServiceStart(target));
            case "stop" -> List.of(new Disruption(target, Disruption.Extent.LASTING));
            case "reload" -> List.of(new Disruption(target, Disruption.Extent.TEMPORARY), new Disruption.Reload());
            default -> List.of(new Disruption(target, Disruption.Extent.TEMPORARY));
        };
        return Act.quiet(action.equals("start") ? Act.Kind.CHANGE : Act.Kind.INTERRUPT, unit, action + why)
                .withAddedEffects(effects);
    }
}
