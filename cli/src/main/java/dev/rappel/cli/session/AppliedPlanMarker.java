package dev.rappel.cli.session;

import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetLog;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resume.ResumeHazards;
import dev.rappel.engine.report.HostNameRanges;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An empty file in the directory of a run or a fleet run, whose name identifies the saved plan that the run applies. The journal
 * cannot tell: it holds the plan that was created to check the saved one, which has another ID.
 */
public final class AppliedPlanMarker {
    private static final NoteKind APPLIED = new NoteKind("fleet-plan-applied");

    private AppliedPlanMarker() {}

    public static void write(Path run, Plan saved) {
        try {
            Files.createFile(file(run, saved));
        } catch (IOException unwritable) {
            // A repeat of the plan is then refused only if it is out of date.
        }
    }

    static boolean exists(Path run, Plan saved) {
        return Files.exists(file(run, saved));
    }

    /** Returns the hazard of a saved plan that a run has finished, if it still has work. */
    public static Notices review(Plan saved, Plan now) {
        try {
            Optional<RecordedRun> applied =
                    now.hasPendingWork() ? RunHistory.ofThisUser().thatApplied(saved) : Optional.empty();
            return applied.map(run -> appliedBy(run.name())).orElse(Notices.NONE);
        } catch (Failure unreadable) {
            return Notices.NONE; // A run cannot write its own journal then, and says so.
        }
    }

    public static Notices appliedBy(String run) {
        return Notices.of(ResumeHazards.APPLIED_PLAN
                .of("run " + run + " has applied this plan, and its work would be done again")
                .about(run));
    }

    /**
     * Names the fleet runs that have applied a saved plan.
     *
     * @param continued the run that goes on now, so that what it has applied is no surprise
     */
    public static List<Note> notes(ClusterPlans.Saved saved, Optional<String> continued) {
        Map<String, List<String>> clustersByRun = new TreeMap<>();
        runsByCluster(saved)
                .forEach((cluster, run) -> clustersByRun
                        .computeIfAbsent(run, _ -> new ArrayList<>())
                        .add(cluster));
        continued.ifPresent(clustersByRun::remove);
        return clustersByRun.entrySet().stream()
                .map(run -> APPLIED.of("%s was already applied to %s by run %s"
                        .formatted(saved.file(), HostNameRanges.brief(run.getValue()), run.getKey())))
                .toList();
    }

    /** Returns the fleet run that has finished applying a saved plan, for each cluster where that was not undone. */
    public static Map<String, String> runsByCluster(ClusterPlans.Saved saved) {
        History history = History.ofThisUser();
        Map<String, String> runs = new TreeMap<>();
        try {
            for (Path directory : history.state().fleetRuns()) {
                Optional<RecordedFleet> fleet =
                        exists(directory, saved.request().plan()) ? FleetLog.read(directory) : Optional.empty();
                for (ClusterRecord cluster : fleet.map(RecordedFleet::clusters).orElse(List.of())) {
                    history.runs()
                            .latestOf(new StateDirectory(directory), cluster.runs())
                            .filter(latest ->
                                    latest.run().isDone() && !latest.run().isUndo())
                            .ifPresent(_ ->
                                    runs.put(cluster.name(), fleet.orElseThrow().name()));
                }
            }
        } catch (Failure unreadable) {
            // A stale plan is refused without the history too.
        }
        return runs;
    }

    /** The time of its creation identifies a plan better than its three-character ID does. */
    private static Path file(Path run, Plan saved) {
        return run.resolve("applies-" + saved.made().toEpochMilli());
    }
}
