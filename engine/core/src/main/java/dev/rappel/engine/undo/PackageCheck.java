package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.ledger.Subject;
import dev.rappel.engine.ledger.Subjects;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.Decision.Reason;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the package manager whether it would revert the packages, and nothing else. If not, further dry runs find the
 * packages at fault, so that the others can still be reverted.
 */
final class PackageCheck {
    private static final String SCRIPT = ShellResource.compact(PackageCheck.class, "package-dry-run.sh");
    private static final int MAX_NAMED = 3;

    /** What the package manager would do. */
    record DryRun(Set<String> removes, Set<String> installs, Set<String> held, Optional<String> refusal) {
        static DryRun parse(ScriptResult reply) {
            Function<String, Set<String>> named = word -> reply.out()
                    .lines()
                    .filter(line -> line.startsWith(word + " "))
                    .map(line -> line.substring(word.length() + 1))
                    .collect(Collectors.toCollection(TreeSet::new));
            return new DryRun(
                    named.apply("removes"),
                    named.apply("installs"),
                    named.apply("held"),
                    reply.ok()
                            ? named.apply("refused").stream().findFirst()
                            : Optional.of(StepRunner.failure("", reply).why()));
        }
    }

    /** Simulates the reversal of each list of changes. */
    @FunctionalInterface
    interface Simulator {
        List<DryRun> run(List<List<PackageChange>> trials) throws Failure, InterruptedException;
    }

    private final List<PackageChange> pending;
    private final Set<String> names;
    private final Predicate<String> isKept;
    private final Simulator simulator;

    /** @param isKept whether a package is one of the run's that stays */
    PackageCheck(List<PackageChange> pending, Predicate<String> isKept, Simulator simulator) {
        this.pending = pending;
        this.names = pending.stream().map(PackageChange::name).collect(Collectors.toSet());
        this.isKept = isKept;
        this.simulator = simulator;
    }

    static List<Violation> violations(
            MachineStates states, ReversalMode mode, SubjectDecisions subjects, SubjectQuery.Access access)
            throws Failure, InterruptedException {
        List<PackageChange> pending = subjects.pendingPackages();
        List<Entry> changes = pending.stream()
                .flatMap(change -> subjects.history(Subject.OsPackage.of(change)).stream())
                .flatMap(history -> history.changes().stream())
                .filter(change -> !Subjects.packages(change).isEmpty())
                .distinct()
                .toList();
        if (changes.isEmpty()) {
            return List.of();
        }
        // The options of the real steps, such as the repositories that a task has enabled.
        SequencedMap<String, Value> environment = new LinkedHashMap<>();
        changes.stream()
                .flatMap(change -> change.undoSteps().stream())
                .filter(step -> !StoredValues.isIncomplete(step))
                .forEach(step ->
                        environment.putAll(step instanceof Step.Run(Script script) ? script.environment() : Map.of()));
        Simulator simulator = trials -> {
            List<DryRun> results = new ArrayList<>();
            access.to(changes.getFirst())
                    .observeAll(
                            trials.stream()
                                    .map(trial -> SubjectQuery.script(
                                            SCRIPT,
                                            trial.stream()
                                                    .map(PackageCheck::argument)
                                                    .toList(),
                                            environment))
                                    .toList(),
                            reply -> results.add(DryRun.parse(reply)));
            return results;
        };
        Predicate<String> isKept = name -> subjects.history(new Subject.OsPackage(name))
                .filter(history -> history.packageChange().isPresent() && !subjects.isAsBefore(history))
                .isPresent();
        // The steps first finish an interrupted installation, which the dry run may refuse until then.
        boolean interrupted = changes.stream().anyMatch(change -> !change.hasSucceeded() || change.isReverting());
        return new PackageCheck(pending, isKept, simulator)
                .violations().stream()
                        .filter(found -> !(interrupted && found.reason() == Reason.REFUSED))
                        .filter(found -> !(found.reason() == Reason.HELD && releasesHold(subjects, found.subject())))
                        .map(found -> found.reason() == Reason.NEEDED_BY_PACKAGE
                                ? new Violation(
                                        found.subject(),
                                        found.reason(),
                                        found.detail() + mode.blame(states.on(), new Subject.OsPackage(found.detail())))
                                : found)
                        .toList();
    }

    private static String argument(PackageChange change) {
        return change.name() + (change.before().isEmpty() ? "-" : "=" + change.before());
    }

    /** Whether the last change of a package has set its selection, and is therefore reverted before its version. */
    private static boolean releasesHold(SubjectDecisions subjects, Subject subject) {
        return subjects.history(subject)
                .filter(history ->
                        Subjects.packages(history.changes().getLast()).isEmpty())
                .isPresent();
    }

    List<Violation> violations() throws Failure, InterruptedException {
        DryRun whole = simulator.run(List.of(pending)).getFirst();
        List<Violation> violations = new ArrayList<>();
        pending.stream()
                .filter(change -> whole.held().contains(change.name()))
                .forEach(change -> violations.add(new Violation(Subject.OsPackage.of(change), Reason.HELD, "")));
        if (!isClean(whole)) {
            List<PackageChange> installs = pending.stream()
                    .filter(change -> !change.before().isEmpty())
                    .toList();
            DryRun withoutRemovals = installs.isEmpty() || installs.size() == pending.size()
                    ? whole
                    : simulator.run(List.of(installs)).getFirst();
            violations.addAll(
                    installs.isEmpty() || isClean(withoutRemovals)
                            ? amongRemovals(installs, whole)
                            : amongInstalls(installs, withoutRemovals));
        }
        return violations;
    }

    private boolean isClean(DryRun run) {
        return run.refusal().isEmpty() && names.containsAll(run.removes()) && names.containsAll(run.installs());
    }

    /** Packages that need each other's version fail alone, so one is blamed by itself if the others work without it. */
    private List<Violation> amongInstalls(List<PackageChange> installs, DryRun together)
            throws Failure, InterruptedException {
        for (PackageChange suspect : installs) {
            List<PackageChange> others =
                    installs.stream().filter(change -> !change.equals(suspect)).toList();
            if (others.isEmpty() || isClean(simulator.run(List.of(others)).getFirst())) {
                return List.of(violation(suspect, together, Map.of()));
            }
        }
        return blame(installs, simulator.run(installs.stream().map(List::of).toList()), together);
    }

    /** An old version may not need a new package, so each removal is tried with all the old versions. */
    private List<Violation> amongRemovals(List<PackageChange> installs, DryRun whole)
            throws Failure, InterruptedException {
        List<PackageChange> removals =
                pending.stream().filter(change -> change.before().isEmpty()).toList();
        List<List<PackageChange>> trials = removals.stream()
                .map(removal ->
                        Stream.concat(Stream.of(removal), installs.stream()).toList())
                .toList();
        return blame(removals, removals.size() == 1 ? List.of(whole) : simulator.run(trials), whole);
    }

    private List<Violation> blame(List<PackageChange> suspects, List<DryRun> trials, DryRun together) {
        Map<String, DryRun> failed = new HashMap<>();
        for (int i = 0; i < suspects.size(); i++) {
            if (!isClean(trials.get(i))) {
                failed.put(suspects.get(i).name(), trials.get(i));
            }
        }
        // Of two that provide the same thing, either may go but not both. The caller checks again without the first.
        return failed.isEmpty()
                ? List.of(violation(suspects.getFirst(), together, Map.of()))
                : suspects.stream()
                        .flatMap(suspect -> Stream.ofNullable(failed.get(suspect.name()))
                                .map(trial -> violation(suspect, trial, failed)))
                        .toList();
    }

    /** @param failed the dry runs of all the packages at fault */
    private Violation violation(PackageChange change, DryRun run, Map<String, DryRun> failed) {
        // Finds another package of the run that stays and needs this one. If the run installed app and lib, and someone
        // has since installed a plugin that needs app, then apt would remove the plugin with either. The operator is
        // asked only about app, and lib stays because of app. Packages that need each other do not count.
        Optional<String> staying = run.removes().stream()
                .filter(other -> names.contains(other)
                        ? failed.containsKey(other)
                                && !failed.get(other).removes().contains(change.name())
                        : isKept.test(other))
                .filter(other -> !other.equals(change.name()))
                .findFirst();
        if (run.refusal().isPresent()) {
            return new Violation(
                    Subject.OsPackage.of(change), Reason.REFUSED, run.refusal().get());
        } else if (staying.isPresent()) {
            return new Violation(Subject.OsPackage.of(change), Reason.NEEDED_BY_KEPT_PACKAGE, staying.get());
        }
        return names.containsAll(run.removes())
                ? new Violation(Subject.OsPackage.of(change), Reason.CHANGES_OTHER_PACKAGES, others(run.installs()))
                : new Violation(Subject.OsPackage.of(change), Reason.NEEDED_BY_PACKAGE, others(run.removes()));
    }

    private String others(Set<String> changed) {
        return changed.stream()
                .filter(name -> !names.contains(name))
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", "));
    }
}
