package dev.rappel.cli.session;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetLog;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.journal.NextCommands;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The current user's runs, of one cluster or of a fleet. */
public record History(StateDirectory state) {
    /** A run of either kind. */
    public sealed interface Run {
        /** Returns the time that decides which run is the latest. */
        Instant time();

        String name();

        boolean isDone();

        default boolean isSame(Run other) {
            return name().equals(other.name());
        }
    }

    public record Single(RunHistory.Entry entry) implements Run {
        @Override
        public Instant time() {
            return RunOrder.shifted(Objects.requireNonNull(entry.journal().getParent()))
                    .orElse(entry.run().began());
        }

        @Override
        public String name() {
            return entry.run().name();
        }

        @Override
        public boolean isDone() {
            return entry.run().isDone();
        }
    }

    public record OfFleet(RecordedFleet fleet) implements Run {
        @Override
        public Instant time() {
            return fleet.state().last();
        }

        @Override
        public String name() {
            return fleet.name();
        }

        @Override
        public boolean isDone() {
            return fleet.isDone();
        }
    }

    public static History ofThisUser() {
        return new History(StateDirectory.ofThisUser());
    }

    /** Returns a line for each recent run whose journal cannot be read. */
    public List<String> damaged() throws Failure {
        return runs().damaged().values().stream().map(Failure::getMessage).toList();
    }

    public RunHistory runs() {
        return RunHistory.of(state);
    }

    /**
     * Returns the most recent runs that are readable, newest first. Runs that change no host are listed only if there
     * are no others.
     */
    public List<Run> recent() throws Failure {
        List<Run> onHosts = Stream.concat(runs().recentOnHosts().stream().map(Single::new), recentFleets().stream())
                .sorted(Comparator.comparing(Run::time).reversed())
                .limit(RunHistory.MAX_RECENT)
                .toList();
        return onHosts.isEmpty()
                ? runs().recent().stream().<Run>map(Single::new).toList()
                : onHosts;
    }

    /** Returns the recent runs, the one that a bare {@code status} means first. */
    public List<Run> currentFirst() throws Failure {
        List<Run> recent = recent();
        // An earlier run must not pass for the latest one.
        for (var damaged : runs().damaged().entrySet()) {
            boolean isLatest = recent.isEmpty()
                    || switch (recent.getFirst()) {
                        case Single(RunHistory.Entry shown) -> runs().isNewer(damaged.getKey(), shown);
                        case OfFleet fleet ->
                            damaged.getKey().toFile().lastModified()
                                    > fleet.time().toEpochMilli();
                    };
            if (isLatest) {
                throw damaged.getValue()
                        .help(damaged.getValue().help() + "\nto see earlier runs, name one, or move " + damaged.getKey()
                                + " away");
            }
        }
        for (Path fleet : fleets().stream().limit(1).toList()) {
            if (recent.isEmpty()
                    || FleetLog.file(fleet).toFile().lastModified()
                            > recent.getFirst().time().toEpochMilli()) {
                var _ = FleetLog.read(fleet);
            }
        }
        if (recent.isEmpty()
                || !(recent.getFirst() instanceof Single(RunHistory.Entry entry)
                        && (entry.run().isIncidental() || entry.run().isAdHoc()))) {
            return recent;
        }
        Optional<Run> stopped = latestStopped(run -> !run.isAdHoc() && !run.wasRefused());
        Optional<Run> current = stopped.isPresent() ? stopped : latest(run -> !run.isIncidental());
        return Stream.concat(
                        current.stream(),
                        recent.stream()
                                .filter(run -> current.filter(run::isSame).isEmpty()))
                .toList();
    }

    /** Returns the run that a bare {@code undo} means. One that was refused would hide the run that it has met. */
    public Optional<Run> latestWithChanges() throws Failure {
        Predicate<RecordedRun> hasActed = run -> run.hasChanges() && !run.wasRefused();
        Optional<Run> changing = latest(hasActed.and(run -> !run.hasOnlyProbed()));
        return changing.isPresent() ? changing : latest(hasActed);
    }

    private Optional<Run> latest(Predicate<RecordedRun> condition) throws Failure {
        return Stream.<Run>concat(runs().latest(condition).stream().map(Single::new), recentFleets().stream())
                .max(Comparator.comparing(Run::time));
    }

    /**
     * Returns the run that a bare {@code resume} means. An operator diagnoses a stopped playbook with {@code exec}, and
     * such commands often fail, so an {@code exec} counts only if the latest playbook has finished.
     */
    public Optional<Run> resumable() throws Failure {
        Optional<Run> playbook = resumable(run -> !run.isAdHoc());
        return playbook.isPresent() ? playbook : resumable(_ -> true);
    }

    /** A run that a guard has refused counts only if it hides none. */
    private Optional<Run> resumable(Predicate<RecordedRun> among) throws Failure {
        Optional<Run> current = latestStopped(among.and(run -> run.hasChanges() && !run.isIncidental()));
        return current.isPresent() ? current : latestStopped(among.and(run -> run.hasChanges() && !run.wasLockedOut()));
    }

    /** Returns the latest run that meets the condition, unless that run has finished. */
    private Optional<Run> latestStopped(Predicate<RecordedRun> condition) throws Failure {
        return latest(condition).filter(run -> !run.isDone());
    }

    /** Returns the recent runs that are unfinished, other than this one. */
    public List<Run> otherUnfinishedRuns(Optional<Run> chosen) throws Failure {
        return Stream.<Run>concat(
                        runs().unfinished().stream().map(Single::new),
                        recentFleets().stream().filter(fleet -> !fleet.isDone()))
                .filter(run -> chosen.filter(run::isSame).isEmpty())
                .toList();
    }

    /** Returns the runs that share a ledger with this one, oldest first, as far as their journals exist. */
    public List<RunHistory.Entry> chainOf(RunHistory.Entry entry) throws Failure {
        String origin = entry.run().plan().resumed().origin();
        Optional<RunHistory.Entry> first = origin.isEmpty() ? Optional.empty() : findSingle(origin);
        List<RunHistory.Entry> chain = new ArrayList<>(
                first.isEmpty()
                        ? List.of()
                        : runs().withSuccessors(first.get()).stream()
                                .takeWhile(earlier -> !earlier.journal().equals(entry.journal()))
                                .toList());
        chain.addAll(runs().withSuccessors(entry));
        return chain;
    }

    /** Returns the unfinished runs that this one continues, oldest first. */
    public List<RecordedRun> continuedBy(RunHistory.Entry entry) throws Failure {
        List<RecordedRun> earlier = chainOf(entry).stream()
                .takeWhile(link -> !link.journal().equals(entry.journal()))
                .map(RunHistory.Entry::run)
                .toList();
        return earlier.reversed().stream()
                .takeWhile(run -> !run.isDone())
                .toList()
                .reversed();
    }

    /** Whether a later run has resumed this one, and so stands for both. */
    public boolean isResumed(Run run) throws Failure {
        return run instanceof Single(RunHistory.Entry entry)
                && !run.isDone()
                && runs().withSuccessors(entry).stream()
                        .skip(1)
                        .limit(1)
                        .anyMatch(next -> next.run().isUndo() == entry.run().isUndo());
    }

    /** Returns the commands that a run offers now, given what later runs have done. */
    public List<NextCommand> next(RunHistory.Entry entry) throws Failure {
        RecordedRun latest = runs().withSuccessors(entry).getLast().run();
        // Only the run that has made a change can undo it, so that offer stays.
        boolean superseded = runs().supersededBy(latest).isPresent();
        List<NextCommand> offered = latest.next().stream()
                .filter(command -> !superseded || command.purpose() == NextCommand.Purpose.UNDO)
                .toList();
        return !offered.isEmpty() && runs().since(latest.began()).stream().anyMatch(latest::isOvertakenBy)
                ? List.of(new NextCommands(latest.plan(), new KnownSecrets()).plan())
                : offered;
    }

    /** Returns the commands that take back the changed clusters of a fleet, the last wave first. */
    public List<NextCommand> reversals(RecordedFleet fleet, KnownSecrets secrets) throws Failure {
        List<NextCommand> commands = new ArrayList<>();
        StateDirectory directory = new StateDirectory(fleet.directory());
        for (ClusterRecord cluster : fleet.clusters().stream()
                .sorted(Comparator.comparingInt(ClusterRecord::wave))
                .toList()
                .reversed()) {
            // A cluster that has started over is taken back to before its latest series of runs.
            List<String> names = cluster.isStarted() ? cluster.runs() : cluster.supersededRuns();
            Optional<RecordedRun> last = runs().latestOf(directory, names).map(RunHistory.Entry::run);
            if (last.isPresent()) {
                RecordedRun latest = last.get();
                // Oldest first: a resumed run knows only the version that it found.
                Stream.concat(RunHistory.of(directory).begun(names).stream(), Stream.of(latest))
                        .flatMap(run -> run.rollbackCommand(secrets).stream())
                        .findFirst()
                        .or(() -> Optional.of(latest)
                                .filter(RecordedRun::isUndoable)
                                .map(run -> new NextCommands(run.plan(), secrets).undo(run.name())))
                        .ifPresent(commands::add);
            }
        }
        return commands;
    }

    /** Adds the {@link #reversals} to a fleet that has stopped. */
    public RecordedFleet withReversals(RecordedFleet fleet, KnownSecrets secrets) throws Failure {
        return fleet.next().isEmpty()
                ? fleet
                : new RecordedFleet(fleet.directory(), fleet.state(), fleet.runningShards(), reversals(fleet, secrets));
    }

    private Optional<RunHistory.Entry> findSingle(String name) throws Failure {
        Optional<RunHistory.Entry> found = runs().find(name);
        for (Path fleet : found.isEmpty() ? fleets() : List.<Path>of()) {
            found = RunHistory.of(new StateDirectory(fleet)).find(name);
            if (found.isPresent()) {
                break;
            }
        }
        return found;
    }

    /** Finds a run, a fleet run, or the run of one of its clusters, by its name or the end of its name. */
    public Run named(String name) throws Failure {
        List<Path> fleets = fleets();
        Optional<Run> found = fleet(fleets, candidate -> candidate.equals(name));
        if (found.isEmpty()) {
            found = runs().find(name).map(Single::new);
        }
        if (found.isEmpty()) {
            found = fleet(fleets, candidate -> candidate.endsWith(name));
        }
        if (found.isEmpty()) {
            found = findSingle(name).map(Single::new);
        }
        return found.isPresent() ? found.get() : new Single(runs().named(name));
    }

    private static Optional<Run> fleet(List<Path> fleets, Predicate<String> name) throws Failure {
        for (Path directory : fleets) {
            if (name.test(String.valueOf(directory.getFileName()))) {
                return FleetLog.read(directory).map(OfFleet::new);
            }
        }
        return Optional.empty();
    }

    private List<Run> recentFleets() throws Failure {
        return recentFleetLogs().stream().<Run>map(OfFleet::new).toList();
    }

    List<RecordedFleet> recentFleetLogs() throws Failure {
        List<RecordedFleet> recent = new ArrayList<>();
        for (Path directory : fleets().stream().limit(RunHistory.MAX_RECENT).toList()) {
            try {
                FleetLog.read(directory).ifPresent(recent::add);
            } catch (Failure unreadable) {
                // `currentFirst` reports it if it is the latest.
            }
        }
        return recent;
    }

    /** Returns the directories of the fleet runs, the one that was last written to first. */
    private List<Path> fleets() throws Failure {
        Map<Path, Long> written = new HashMap<>();
        state.fleetRuns()
                .forEach(directory ->
                        written.put(directory, FleetLog.file(directory).toFile().lastModified()));
        return written.entrySet().stream()
                .filter(fleet -> fleet.getValue() > 0)
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }
}
