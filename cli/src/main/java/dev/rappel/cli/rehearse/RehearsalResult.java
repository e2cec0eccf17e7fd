package dev.rappel.cli.rehearse;

import dev.rappel.engine.plan.resolve.Confinement;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.rehearsal.Manifest;
import java.time.Duration;
import java.util.List;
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
        Observations.Coverage coverage,
        Observations.Data data,
        List<String> notes) {
    RunOutcome playbook() {
        return runs.firstEntry().getValue();
    }

    List<Confinement.SkippedTask> skipped() {
        return runs.values().stream()
                .flatMap(run -> run.skipped().stream())
                .distinct()
                .toList();
    }

    Verdict verdict() {
        return Verdict.of(new Observations(
                (int) manifest.members().stream()
                        .filter(member -> !member.learner())
                        .count(),
                runs.entrySet().stream()
                        .map(run -> observe(run.getKey(), run.getValue()))
                        .toList(),
                coverage,
                data,
                clients.verdict(),
                clients.leases(),
                clients.watches()));
    }

    private Observations.Run observe(Stage stage, RunOutcome run) {
        return new Observations.Run(
                run.title(),
                run.failure(),
                stage != Stage.REPEAT && run.skippedEverything(),
                run.allowsOutage(),
                run.quorumLoss(),
                longestGap(clients.phases(), stage),
                period(stage));
    }

    private Observations.Period period(Stage stage) {
        LoadReport.Phase phase = clients.phases().stream()
                .filter(candidate -> candidate.name().equals(stage.id()))
                .findFirst()
                .orElseThrow();
        return new Observations.Period(phase.began(), phase.began().plus(phase.lasted()));
    }

    /** Writes do not count if the cluster already rejected them before the stage, as it does with a NOSPACE alarm. */
    static Duration longestGap(List<LoadReport.Phase> phases, Stage stage) {
        int index = phases.stream().map(LoadReport.Phase::name).toList().indexOf(stage.id());
        Duration reads = phases.get(index).reads().longestGap().length();
        Duration writes = phases.get(index).writes().longestGap().length();
        return phases.get(index - 1).writes().ok() > 0 && writes.compareTo(reads) > 0 ? writes : reads;
    }
}
