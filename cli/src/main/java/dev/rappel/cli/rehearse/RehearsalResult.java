package dev.rappel.cli.rehearse;

import dev.rappel.engine.plan.Confinement;
import dev.rappel.engine.text.Failure;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.lab.twin.Manifest;
import dev.rappel.modules.etcd.snapshot.SnapshotComparison;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What a rehearsal found.
 *
 * @param runs the runs that took place; always includes the playbook's
 * @param notes how the twin differs from production
 */
record RehearsalResult(
        Manifest manifest,
        SequencedMap<Stage, RunOutcome> runs,
        LoadReport clients,
        Data data,
        List<Confinement.SkippedTask> skipped,
        List<String> notes) {
    /** The result of comparing the twin's data with production's snapshot. */
    sealed interface Data {
        record Compared(SnapshotComparison comparison) implements Data {}

        record Unknown(Failure failure) implements Data {}
    }

    RunOutcome playbook() {
        return runs.firstEntry().getValue();
    }

    boolean passed() {
        return failure().isEmpty();
    }

    /** Returns the first reason why the rehearsal failed. Whatever could not be verified counts as one. */
    Optional<Failure> failure() {
        return runs.values().stream()
                .flatMap(run -> run.failure().map(failure -> ofRun(run, failure)).stream())
                .findFirst()
                .or(() -> switch (data) {
                    case Data.Unknown(Failure failure) ->
                        Optional.of(failed("the data could not be compared").why(failure.getMessage()));
                    case Data.Compared(SnapshotComparison comparison) ->
                        comparison.isIntact()
                                ? Optional.empty()
                                : Optional.of(failed("the data differs from the snapshot")
                                        .why("affected keys include " + String.join(", ", comparison.examples())));
                })
                .or(() -> switch (clients.verdict()) {
                    case KEPT -> Optional.empty();
                    case LOST -> Optional.of(failed("acknowledged writes were lost"));
                    case UNPROVEN -> Optional.of(failed("the load client's writes could not be verified"));
                });
    }

    /** Drops the help, which is about repairing the twin. */
    private static Failure ofRun(RunOutcome run, Failure failure) {
        return failed(run.title() + ": " + failure.what()).why(failure.why()).evidence(failure.evidence());
    }

    private static Failure failed(String what) {
        return Failure.of(Failure.Kind.FAILED, what);
    }
}
