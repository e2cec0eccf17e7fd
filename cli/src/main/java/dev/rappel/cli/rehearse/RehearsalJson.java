package dev.rappel.cli.rehearse;

import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.report.RehearsalSummary;
import dev.rappel.modules.etcd.job.snapshot.SnapshotComparison;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts the result of a rehearsal to the last line of {@code --json}. */
record RehearsalJson(RehearsalResult result, EventJson events) {
    ObjectNode tree() {
        Verdict verdict = result.verdict();
        ObjectNode tree = JsonNodeFactory.instance
                .objectNode()
                .put("event", "rehearsal_ended")
                .put("passed", verdict.outcome() == RehearsalSummary.Outcome.PASSED)
                .put("verdict", verdict.outcome().id())
                .put("snapshot_bytes", result.manifest().snapshot().size())
                .put("revision", result.manifest().revision());
        verdict.violations().stream()
                .findFirst()
                .ifPresent(first -> tree.set("failure", events.failure(first.failure())));
        ArrayNode violations = tree.putArray("violations");
        verdict.violations()
                .forEach(violation -> violations
                        .addObject()
                        .put("condition", violation.condition().id())
                        .set("failure", events.failure(violation.failure())));
        ObjectNode runs = tree.putObject("runs");
        result.runs().forEach((stage, outcome) -> run(runs.putObject(stage.id()), outcome));
        tree.set("clients", result.clients().jsonTree());
        if (result.data() instanceof Observations.Data.Compared(SnapshotComparison found)) {
            ArrayNode examples = tree.putObject("data")
                    .put("compared", found.compared())
                    .put("leased", found.leased())
                    .put("missing", found.missing())
                    .put("changed", found.changed())
                    .putArray("examples");
            found.examples().forEach(examples::add);
        }
        ArrayNode skipped = tree.putArray("skipped");
        result.skipped()
                .forEach(task -> skipped.addObject()
                        .put("task", task.title())
                        .put("host", task.host())
                        .put("reason", task.reason().name().toLowerCase(Locale.ROOT)));
        result.notes().forEach(tree.putArray("notes")::add);
        return tree;
    }

    private void run(ObjectNode node, RunOutcome outcome) {
        node.put("playbook", outcome.title())
                .put("done", outcome.isDone() && outcome.run().isPresent());
        outcome.run()
                .ifPresent(run -> node.put("milliseconds", run.took().toMillis())
                        .put("journal", run.start().journal()));
        outcome.failure().ifPresent(failure -> node.set("failure", events.failure(failure)));
        ObjectNode downtime = node.putObject("downtime_ms");
        outcome.downtime().forEach((host, time) -> downtime.put(host, time.toMillis()));
    }
}
