package dev.rappel.cli.session;

import dev.rappel.engine.fleet.FleetLog;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The current user's runs, of one cluster or of a fleet. */
public record History(StateDirectory state) {
    /** A run of either kind. */
    public sealed interface Run {
        /** Returns the time that decides which run is the latest. */
        Instant time();
    }

    public record Single(RunHistory.Entry entry) implements Run {
        @Override
        public Instant time() {
            return entry.run().began();
        }
    }

    public record OfFleet(RecordedFleet fleet) implements Run {
        @Override
        public Instant time() {
            return fleet.state().last();
        }
    }

    public static History ofThisUser() {
        return new History(StateDirectory.ofThisUser());
    }

    public RunHistory runs() {
        return RunHistory.of(state);
    }

    /** Returns the most recent runs that are readable, newest first. */
    public List<Run> recent() throws Failure {
        return Stream.concat(runs().recent().stream().map(Single::new), recentFleets().stream())
                .sorted(Comparator.comparing(Run::time).reversed())
                .limit(RunHistory.MAX_RECENT)
                .toList();
    }

    /** Returns the latest run with changes, if that run did not finish. */
    public Optional<Run> unfinished() throws Failure {
        return Stream.<Run>concat(runs().latestWithChanges().stream().map(Single::new), recentFleets().stream())
                .max(Comparator.comparing(Run::time))
                .filter(latest -> switch (latest) {
                    case Single(RunHistory.Entry entry) -> !entry.run().isDone();
                    case OfFleet(RecordedFleet fleet) -> !fleet.isDone();
                });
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
        for (int i = 0; found.isEmpty() && i < fleets.size(); i++) {
            found = RunHistory.of(new StateDirectory(fleets.get(i))).find(name).map(Single::new);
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
        List<Run> recent = new ArrayList<>();
        for (Path directory : fleets().stream().limit(RunHistory.MAX_RECENT).toList()) {
            try {
                FleetLog.read(directory).map(OfFleet::new).ifPresent(recent::add);
            } catch (Failure unreadable) {
                // A corrupt log is reported only when its run is requested by name.
            }
        }
        return recent;
    }

    /** Returns the directories of the fleet runs, the one that was last written to first. */
    private List<Path> fleets() throws Failure {
        Map<Path, Long> written = new HashMap<>();
        new RunHistory(state.fleets())
                .newestFirst()
                .forEach(directory ->
                        written.put(directory, FleetLog.file(directory).toFile().lastModified()));
        return written.entrySet().stream()
                .filter(fleet -> fleet.getValue() > 0)
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }
}
