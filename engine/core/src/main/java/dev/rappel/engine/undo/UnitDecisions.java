package dev.rappel.engine.undo;

import dev.rappel.engine.command.InferredReload;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.HadProcesses;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.ledger.HostRecord.Moment;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.undo.States.Aspect;
import dev.rappel.engine.undo.UnitRules.Fact;
import dev.rappel.engine.undo.UnitRules.Goal;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gathers the facts about each unit of one machine, and holds what the {@link UnitRules} make of them. */
final class UnitDecisions {
    /** The values of UnitFileState with which a unit has no [Install] section of its own. */
    private static final Set<String> ON_DEMAND = Set.of("static", "indirect", "transient");

    /**
     * @param source the change under whose task and user the unit gets its further steps
     * @param load what it needs if its goal is to run, apart from the recorded steps
     * @param revertedSources those of its sources that are reverted
     * @param invocationIfOnlyPackageLoaded its InvocationID if it needs a restart only because of its own package, whose
     *     scripts may restart it anyway; otherwise empty
     * @param invocationSinceEdit its InvocationID if it is active, and has started since the first edit; otherwise empty
     * @param activated the running services that it has activated, if it is a socket
     * @param mayBeStartedByPackage false if it is disabled, which the scripts of a package respect
     */
    record UnitDecision(
            UnitHistory history,
            Entry source,
            Goal goal,
            boolean isDown,
            Optional<UnitVerb> load,
            List<SubjectHistory> revertedSources,
            String invocationIfOnlyPackageLoaded,
            String invocationSinceEdit,
            List<String> activated,
            boolean mayBeStartedByPackage) {
        String name() {
            return history.name();
        }
    }

    private final MachineStates states;
    private final ReversalMode mode;
    private final SubjectDecisions subjects;

    /** The ID of the oldest change whose undo steps alter something that a service may have read. */
    private final long firstEdit;

    private final OutsideStarts outside;
    private final List<String> readers;
    private final List<UnitDecision> all;
    private final Map<String, UnitDecision> byName = new HashMap<>();

    UnitDecisions(MachineStates states, ReversalMode mode, SubjectDecisions subjects) {
        this.states = states;
        this.mode = mode;
        this.subjects = subjects;
        this.outside = new OutsideStarts(states, mode, reverted());
        this.readers = outside.readers();
        this.firstEdit = reverted().stream()
                .flatMap(history -> history.changes().stream())
                .filter(change -> !change.undoSteps().isEmpty())
                .mapToLong(Entry::id)
                .min()
                .orElse(Long.MAX_VALUE);
        // Units are stopped in reverse order, so a service follows the socket or the timer that may have started it.
        this.all = UnitHistory.index(states, subjects.histories(), readers).values().stream()
                .sorted(Comparator.comparing(
                        unit -> !(unit.isUncontrolled() && unit.name().endsWith(".service"))))
                .map(this::decide)
                .filter(unit -> unit.goal() != Goal.UNTOUCHED)
                .toList();
        all.forEach(unit -> unit.history().names().forEach(name -> byName.put(name, unit)));
    }

    /** A file that someone has restored by hand counts, because its service may not have been restarted. */
    List<SubjectHistory> reverted() {
        return subjects.histories().stream()
                .filter(history -> !Set.of(Decision.Action.SKIP, Decision.Action.GIVE_UP)
                        .contains(subjects.of(history.subject()).action()))
                .toList();
    }

    /** Returns the units that must not be restarted. */
    Stream<Disruption.Target> leftAlone() {
        return Stream.concat(
                        all.stream()
                                .filter(unit -> !Set.of(Goal.RUNNING, Goal.AS_RECORDED, Goal.FAILED_SINCE)
                                        .contains(unit.goal()))
                                .map(UnitDecision::name),
                        mode.options().skip().stream())
                .map(Disruption.Unit::new);
    }

    List<UnitDecision> all() {
        return all;
    }

    boolean is(String name, Predicate<UnitDecision> condition) {
        return Optional.ofNullable(byName.get(name)).filter(condition).isPresent();
    }

    /** Returns the services that were active before the run and must not have failed, whether it has touched them or not. */
    Set<String> ranBefore() {
        HostRecord.State before = states.at(Moment.BEFORE).of(Aspect.UNITS);
        return before.attributes().keySet().stream()
                .filter(name -> name.endsWith(".service") && before.get(name).equals("active"))
                .filter(name -> !mode.options().skips(new Subject.Unit(name)))
                .filter(name -> !is(name, unit -> unit.goal() == Goal.FAILED_SINCE))
                .collect(Collectors.toSet());
    }

    private UnitDecision decide(UnitHistory unit) {
        List<SubjectHistory> sources = unit.sources().stream()
                .filter(source -> subjects.mayRevert(source.subject()))
                .toList();
        String now = unit.state(states.now());
        boolean startedSinceEdit = unit.names().stream().anyMatch(readers::contains) && outside.hasStarted(unit);
        String before = stateBefore(unit);
        if (before.isEmpty() && (startedSinceEdit || outside.hasReloaded(unit)) && unit.isUncontrolled()) {
            before = outside.stateBefore(unit);
        }
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        BiConsumer<Fact, Boolean> note = (fact, holds) -> {
            if (holds) {
                facts.add(fact);
            }
        };
        note.accept(
                Fact.SKIP_GIVEN, unit.names().stream().map(Subject.Unit::new).anyMatch(mode.options()::skips));
        note.accept(
                Fact.UNKNOWN,
                now.isEmpty()
                        || unit.changes().stream()
                                .anyMatch(change -> !(change.undo() instanceof Undo.Steps) && !isProgram(change)));
        note.accept(Fact.CONTROLLED, !unit.isUncontrolled());
        note.accept(Fact.SOURCE_REVERTED, !sources.isEmpty());
        note.accept(Fact.STARTED_SINCE_EDIT, startedSinceEdit);
        note.accept(Fact.RELOADED_SINCE_EDIT, outside.hasReloaded(unit));
        note.accept(Fact.GOES_AWAY, sources.stream().anyMatch(UnitDecisions::isNewDefinition));
        note.accept(Fact.ON_DEMAND, ON_DEMAND.contains(unit.get(states.now(), "UnitFileState")));
        note.accept(Fact.RAN_BEFORE, before.equals("active"));
        note.accept(Fact.DOWN_BEFORE, isDown(before));
        note.accept(Fact.DOWN, isDown(now));
        note.accept(Fact.FAILED, now.equals("failed"));
        note.accept(Fact.SURVIVED_RUN, mode.isUndo() && hasSurvived(unit));
        note.accept(Fact.STOPPED_SINCE, mode.isUndo() && isStoppedSince(unit));
        note.accept(Fact.NO_UNIT_FILE, lacksUnitFile(unit, sources));
        Set<Boolean> reloads = loadsAfterEdit(unit);
        boolean startedWithSource = !sources.isEmpty() && isSameInvocation(unit).equals(Optional.of(false));
        note.accept(Fact.STARTED_WITH_CHANGE, reloads.contains(false) || startedWithSource);
        note.accept(Fact.RELOADED_WITH_CHANGE, reloads.contains(true));
        boolean onlyPackage = !isDown(now)
                && reloads.isEmpty()
                && !sources.isEmpty()
                && sources.stream().allMatch(source -> source.subject() instanceof Subject.OsPackage);
        String invocation = unit.get(states.now(), "InvocationID");
        return new UnitDecision(
                unit,
                source(unit, sources),
                UnitRules.goal(facts),
                isDown(now),
                UnitRules.load(facts),
                sources,
                onlyPackage ? invocation : "",
                now.equals("active") && outside.hasStarted(unit) ? invocation : "",
                States.words(unit.get(states.now(), "Triggers")).stream()
                        .filter(service -> unit.name().endsWith(".socket")
                                && states.now().of(Aspect.UNITS).get(service).equals("active"))
                        .toList(),
                !unit.changes().isEmpty()
                        || !unit.get(states.now(), "UnitFileState").equals("disabled"));
    }

    private Entry source(UnitHistory unit, List<SubjectHistory> sources) {
        Entry any = states.privilegedChange();
        return Stream.concat(
                        unit.changes().reversed().stream(),
                        sources.stream().map(history -> history.changes().getLast()))
                .findFirst()
                .or(() -> outside.plannedUser(unit)
                        .map(user -> any.with(any.invocation().as(user))))
                .orElse(any);
    }

    private static boolean isDown(String state) {
        return state.equals("inactive") || state.equals("failed");
    }

    private static boolean isNewDefinition(SubjectHistory source) {
        return UnitHistory.defines(source)
                && source.packageChange()
                        .map(change -> change.before().isEmpty())
                        .orElseGet(source::isNew);
    }

    /** Returns for each start and reload that has followed a reverted edit whether it was a reload. */
    private Set<Boolean> loadsAfterEdit(UnitHistory unit) {
        // A rollback records what it is going to do, and may not have got that far.
        boolean neverRestarted = isSameInvocation(unit).orElse(false);
        return Stream.concat(
                        unit.changes().stream()
                                .filter(change -> change.id() > firstEdit)
                                .map(UnitDecisions::onlyReloads),
                        unit.loads().stream()
                                .filter(load -> load.nextEntry() > firstEdit && (load.reload() || !neverRestarted))
                                .map(UnitHistory.Load::reload))
                .collect(Collectors.toSet());
    }

    /** Whether it has run without a restart since before the changes; empty if that is unknown. */
    private Optional<Boolean> isSameInvocation(UnitHistory unit) {
        Invocations before = Invocations.of(states.at(Moment.BEFORE));
        String now = unit.get(states.now(), "InvocationID");
        return !before.runs(unit.name()) || now.isEmpty()
                ? Optional.empty()
                : Optional.of(before.has(unit.name(), now));
    }

    /** Returns its ActiveState before the run; for want of a record, what the changes show of it, or else nothing. */
    private String stateBefore(UnitHistory unit) {
        HostRecord.State listed = states.at(Moment.BEFORE).of(Aspect.UNITS);
        if (listed.isKnown() && unit.name().matches(".*\\.(service|socket|timer|path|target)")) {
            return listed.attributes().getOrDefault(unit.name(), "inactive");
        } else if (unit.sources().stream()
                .anyMatch(source -> source.subject() instanceof Subject.OsPackage && isNewDefinition(source))) {
            return "inactive";
        }
        return unit.changes().stream()
                        .limit(1)
                        .flatMap(change -> change.acts().stream())
                        .anyMatch(
                                act -> act.effects(HadProcesses.class).findAny().isPresent())
                ? "active"
                : "";
    }

    /**
     * Whether a unit had not failed when the run ended. A resumed undo also requires that the unit had already failed
     * when the first attempt began, because that attempt may have caused a later failure.
     */
    private boolean hasSurvived(UnitHistory unit) {
        HostRecord.State left = states.at(Moment.AFTER).of(Aspect.FAILED_UNITS);
        return left.isKnown()
                && !States.words(left.get("names")).contains(unit.name())
                && (!states.isReverting()
                        || States.words(states.at(Moment.UNDO)
                                        .of(Aspect.FAILED_UNITS)
                                        .get("names"))
                                .contains(unit.name()));
    }

    private boolean isStoppedSince(UnitHistory unit) {
        String left = unit.state(states.at(Moment.AFTER));
        boolean leftRunning = !left.isEmpty()
                ? left.equals("active")
                : unit.changes().isEmpty()
                        || (unit.changes().getLast().hasSucceeded()
                                && unit.changes().getLast().loadsService());
        // An earlier attempt may have stopped it, unless it was inactive when the undo began.
        return leftRunning
                && unit.state(states.now()).equals("inactive")
                && (!states.isReverting() || unit.state(states.at(Moment.UNDO)).equals("inactive"));
    }

    private boolean lacksUnitFile(UnitHistory unit, List<SubjectHistory> sources) {
        // Also the files from which generators make units, such as init scripts and Podman's.
        Pattern definition = Pattern.compile(".*/(systemd(/[^/]+)?|init\\.d)/"
                + Pattern.quote(unit.name().replaceFirst("(@.*)?\\.[a-z]+$", "")) + "@?(\\.[a-z]+)?");
        Predicate<SubjectHistory> restoresFile = history -> subjects.mayRevert(history.subject())
                && definition.matcher(history.subject().text()).matches();
        // A released journal does not say which units a removed package had.
        Predicate<Entry> reinstalls = change -> change.undo() instanceof Undo.Steps
                && Subjects.packages(change).stream()
                        .anyMatch(shipped -> subjects.mayRevert(Subject.OsPackage.of(shipped)));
        boolean restored = sources.stream().anyMatch(UnitHistory::defines)
                || subjects.histories().stream().anyMatch(restoresFile)
                || unit.changes().stream().anyMatch(reinstalls);
        return switch (unit.get(states.now(), "file")) {
            case "missing" -> !restored;
            case "masked" ->
                !restored && unit.names().stream().map(Subject.Unit::new).noneMatch(this::hasFileChange);
            default -> false;
        };
    }

    /** Whether the reversal enables, disables, masks or unmasks a unit. */
    private boolean hasFileChange(Subject unit) {
        return subjects.history(unit).stream()
                .flatMap(history -> history.acts().stream())
                .anyMatch(act -> !Entry.isServiceControl(act));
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
}
