package dev.rappel.cli.rehearse;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.RehearsalSummary;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.rehearsal.Bundle;
import dev.rappel.rehearsal.Manifest;
import dev.rappel.rehearsal.Twin;
import java.net.URI;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints what a rehearsal adds to the output of its runs, as text or as JSON lines. */
record RehearsalView(CommandOutput output) {
    /** @param secrets the inventory's secret variables by host, which the bundle lacks */
    void captured(Bundle bundle, Map<String, List<InventoryVariable>> secrets) {
        Manifest manifest = bundle.manifest();
        List<String> omitted = secrets.values().stream()
                .flatMap(List::stream)
                .map(InventoryVariable::name)
                .distinct()
                .sorted()
                .toList();
        if (output.json()) {
            ObjectNode line = event("captured")
                    .put("bundle", bundle.path().toString())
                    .put("members", manifest.members().size())
                    .put("snapshot_bytes", manifest.snapshot().size())
                    .put("revision", manifest.revision());
            manifest.notes().forEach(line.putArray("notes")::add);
            omitted.forEach(line.putArray("omitted_variables")::add);
            output.line(line);
            return;
        }
        print(List.of(
                "Captured %s and %s of data in %s."
                        .formatted(
                                QuantityText.count(manifest.members().size(), "member"),
                                QuantityText.size(manifest.snapshot().size()),
                                bundle.path()),
                "The bundle holds the cluster's data: it has mode 0600, so protect it like a backup.",
                "It holds no key file."));
        rows("notes", manifest.notes());
        rows(
                "secrets",
                omitted.isEmpty() ? List.of() : List.of("left out, pass them with -e: " + String.join(", ", omitted)));
        rows(
                "next",
                List.of("rappel rehearse PLAYBOOK --from "
                        + ShellWords.quote(bundle.path().toString())));
    }

    void stage(Stage stage, String title) {
        if (output.json()) {
            output.line(event("rehearsal_stage").put("stage", stage.id()).put("playbook", title));
        } else {
            print(List.of("", "Rehearsal on the twin, " + stage.id() + ": " + title));
        }
    }

    /** @param kept the twin, if it stays running */
    void ended(RehearsalResult result, List<Path> reports, Optional<Twin> kept) {
        if (output.json()) {
            ObjectNode line = new RehearsalJson(result, new EventJson(output.secrets())).tree();
            ArrayNode files = line.putArray("reports");
            reports.forEach(report -> files.add(report.toString()));
            kept.ifPresent(twin -> {
                ObjectNode node = line.putObject("twin");
                twin.clientUrls().stream().map(URI::toString).forEach(node.putArray("endpoints")::add);
                access(twin).forEach(node::put);
            });
            output.text(List.of(output.secrets().mask(line.toString())));
            return;
        }
        RehearsalSummary summary = new RehearsalText(result).summary();
        print(List.of("", summary.verdict(), ""));
        summary.rows().forEach(row -> rows(row.label(), row.lines()));
        rows("report", reports.stream().map(Path::toString).toList());
        kept.ifPresent(twin -> {
            print(List.of(
                    "",
                    "The twin is still running, with a copy of production's data.",
                    "Its members advertise production's URLs: turn off auto-sync in your clients.",
                    ""));
            rows(
                    "endpoints",
                    List.of(twin.clientUrls().stream().map(URI::toString).collect(Collectors.joining(","))));
            access(twin).forEach((label, text) -> rows(label, List.of(text)));
        });
    }

    private static SequencedMap<String, String> access(Twin twin) {
        SequencedMap<String, String> access = new LinkedHashMap<>();
        twin.clientFiles().ifPresent(files -> {
            access.put("cacert", files.ca().toString());
            files.own().ifPresent(own -> {
                access.put("cert", own.certificate().toString());
                access.put("key", own.key().toString());
            });
        });
        access.put("inventory", twin.inventory().toString());
        access.put("remove", "rappel lab down --name " + twin.name());
        return access;
    }

    private static ObjectNode event(String name) {
        return JsonNodeFactory.instance.objectNode().put("event", name);
    }

    private void rows(String label, List<String> lines) {
        print(IntStream.range(0, lines.size())
                .mapToObj(i -> "  %-10s %s".formatted(i == 0 ? label : "", lines.get(i)))
                .toList());
    }

    private void print(List<String> lines) {
        OutputSanitizer style = OutputCapabilities.out(output.secrets());
        output.text(lines.stream().map(style::text).toList());
    }
}
