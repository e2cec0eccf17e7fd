package dev.rappel.engine.report;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetEntry;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.syntax.ShellWords;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/** Renders a fleet run as a self-contained HTML page, with a row for each cluster. */
public final class FleetReport {
    private FleetReport() {}

    private record Page(
            List<String> stopReason,
            List<String> accepted,
            List<String> next,
            List<Row> rows,
            List<Problem> problems) {}

    private record Row(String name, String state, String wave, String took, String run, String tone) {}

    private record Problem(String cluster, HtmlTemplate.FailurePanel panel) {}

    public static String of(RecordedFleet fleet, ZoneId zone) {
        FleetEntry.Started start = fleet.state().start();
        List<ClusterRecord> clusters = fleet.clusters();
        return HtmlTemplate.render(
                "fleet.html",
                new HtmlTemplate.Header(
                        HtmlTemplate.title(fleet.request().plan().request()) + " on "
                                + QuantityText.count(clusters.size(), "cluster"),
                        fleet.name(),
                        ShellWords.join(fleet.request().arguments()),
                        HtmlTemplate.timestamp(start.at(), zone),
                        OutputSanitizer.time(
                                Duration.between(start.at(), fleet.state().last())),
                        start.by(),
                        FleetText.verdict(fleet, clusters) + " " + FleetText.counts(clusters) + ".",
                        fleet.isDone() ? "good" : fleet.isRunning() ? "" : "bad"),
                new Page(
                        fleet.state().stopReason().stream().toList(),
                        fleet.state().accepted(),
                        fleet.next().stream().map(NextCommand::line).toList(),
                        clusters.stream().map(FleetReport::row).toList(),
                        clusters.stream().flatMap(FleetReport::problem).toList()));
    }

    private static Row row(ClusterRecord cluster) {
        List<String> cells = FleetText.cells(cluster);
        String tone = cluster.failure().isPresent() ? "bad" : cluster.state() == ClusterRecord.State.DONE ? "good" : "";
        return new Row(cells.get(0), cells.get(1), cells.get(2), cells.get(3), cells.get(4), tone);
    }

    private static Stream<Problem> problem(ClusterRecord cluster) {
        return cluster.failure().stream()
                .map(failure -> new Problem(
                        cluster.name(),
                        HtmlTemplate.FailurePanel.of(NextCommandText.appendTo(failure, cluster.next()))));
    }
}
