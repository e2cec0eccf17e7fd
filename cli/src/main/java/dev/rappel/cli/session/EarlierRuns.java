package dev.rappel.cli.session;

import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The recent runs that may have left work, including those of the clusters of fleets. The history is listed once, so that
 * the plans of a fleet can share it. Thread-safe.
 */
final class EarlierRuns {
    /** How many runs are searched. Only the last line of one that has left nothing is read. */
    private static final int MAX_SEARCHED = 200;

    private static final int MAX_READ = 20;

    /** An empty file in the directory of a run that has left nothing, or of whose work later runs have taken care. */
    private static final String SETTLED = "settled";

    private final History history;
    private @Nullable Listing listing;
    private @Nullable List<RecordedFleet> fleets;

    /** @param directories those of the runs outside fleets, newest first */
    private record Listing(List<Path> directories, List<RecordedRun> withWorkLeft) {}

    EarlierRuns(History history) {
        this.history = history;
    }

    /** Returns the runs that have ended, and may have left work on a cluster, or else on any host. */
    List<RecordedRun> unfinished(Optional<ClusterSelection> cluster) {
        // A cluster that is done is still the canary of a fleet that is not.
        Stream<RecordedRun> ofFleets = read(inFleets(cluster, fleet -> !fleet.isDone()));
        return Stream.concat(listing().withWorkLeft().stream(), ofFleets)
                .filter(run -> ClusterSelection.overlap(run.plan().request().cluster(), cluster))
                .filter(run -> !(run.state() instanceof RecordedRun.State.Running))
                .toList();
    }

    /** Returns the runs on the same cluster that began after this one, oldest first. Each is read when it is reached. */
    Iterable<RecordedRun> after(RecordedRun run) {
        Optional<ClusterSelection> cluster = run.plan().request().cluster();
        String start = StateDirectory.name(run.began(), "");
        List<Path> later = Stream.concat(listing().directories().stream(), inFleets(cluster, _ -> true))
                .filter(directory -> String.valueOf(directory.getFileName()).compareTo(start) >= 0)
                .sorted(Comparator.comparing(directory -> String.valueOf(directory.getFileName())))
                .toList();
        return () -> read(later.stream())
                .filter(other -> other.began().isAfter(run.began()))
                .filter(other -> ClusterSelection.overlap(other.plan().request().cluster(), cluster))
                .iterator();
    }

    /** Spares later plans from reading a run's journal. */
    void markSettled(RecordedRun run) {
        for (Path directory : listing().directories()) {
            if (directory.endsWith(run.name())) {
                try {
                    Files.write(directory.resolve(SETTLED), new byte[0]);
                } catch (IOException unwritable) {
                    // They come to the same result without it.
                }
            }
        }
    }

    private Stream<Path> inFleets(Optional<ClusterSelection> cluster, Predicate<RecordedFleet> selected) {

        return fleets().stream()
                .filter(selected)
                .flatMap(fleet -> fleet.state().clusters().stream()
                        .filter(record ->
                                cluster.isEmpty() || cluster.get().name().equals(record.name()))
                        .flatMap(record -> Stream.concat(record.supersededRuns().stream(), record.runs().stream()))
                        .map(new StateDirectory(fleet.directory()).runs()::resolve));
    }

    private synchronized Listing listing() {
        if (listing == null) {
            List<Path> directories = listOwn();
            Stream<Path> unfinished = directories.stream()
                    .filter(run -> !Files.exists(run.resolve(SETTLED)))
                    .filter(run -> !JournalReader.endsWithNothingLeft(RunHistory.journalOf(run)));
            listing = new Listing(directories, read(unfinished).limit(MAX_READ).toList());
        }
        return listing;
    }

    private List<Path> listOwn() {
        try {
            return history.runs().onHosts().stream().limit(MAX_SEARCHED).toList();
        } catch (Failure unreadable) {
            return List.of(); // A run cannot write its own journal then, and says so.
        }
    }

    private synchronized List<RecordedFleet> fleets() {
        if (fleets == null) {
            try {
                fleets = history.recentFleetLogs();
            } catch (Failure unreadable) {
                fleets = List.of();
            }
        }
        return fleets;
    }

    private static Stream<RecordedRun> read(Stream<Path> runs) {
        return runs.map(EarlierRuns::read).flatMap(Optional::stream);
    }

    private static Optional<RecordedRun> read(Path run) {
        try {
            return RunHistory.readEntry(run).map(RunHistory.Entry::run);
        } catch (Failure damaged) {
            return Optional.empty(); // `status` reports it.
        }
    }
}
