package dev.rappel.cli.fleet;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.fleet.ClusterPlans;
import dev.rappel.engine.fleet.ClusterRecord;
import dev.rappel.engine.fleet.FleetJson;
import dev.rappel.engine.fleet.FleetLog;
import dev.rappel.engine.fleet.FleetPlan;
import dev.rappel.engine.fleet.FleetState;
import dev.rappel.engine.fleet.RecordedFleet;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.saved.PlanJson;
import dev.rappel.engine.text.DiagnosticCollector;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints a fleet command as JSON Lines. */
public final class FleetJsonView implements FleetView {
    private final CommandOutput output;
    private final FleetJson fleetJson;
    private final EventJson eventJson;

    public FleetJsonView(CommandOutput output) {
        this.output = output;
        this.fleetJson = new FleetJson(output.secrets());
        this.eventJson = new EventJson(output.secrets());
    }

    private static ObjectNode event(String name) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("event", name)
                .put("at", Instant.now().toString());
    }

    private static ObjectNode withNames(ObjectNode line, List<ClusterRecord> clusters) {
        ArrayNode names = line.putArray("clusters");
        clusters.forEach(cluster -> names.add(cluster.name()));
        return line;
    }

    @Override
    public void problems(DiagnosticCollector problems) {
        output.problems(problems);
    }

    @Override
    public void planning(int clusters) {
        output.line(event("fleet_planning").put("clusters", clusters));
    }

    @Override
    public void planned(ClusterRecord cluster, Optional<Plan> plan, List<ObservedResult> results) {
        ObjectNode line = event("cluster_planned").setAll(fleetJson.write(cluster));
        plan.ifPresent(known -> line.set("plan", new PlanJson(output.secrets()).write(known)));
        ValueJson values = new ValueJson(output.secrets());
        ArrayNode all = line.putArray("results");
        results.forEach(result -> all.addObject()
                .put("host", result.host())
                .set("message", values.text(result.message()))
                .set("result", values.write(result.result())));
        output.line(line);
    }

    @Override
    public void plan(FleetPlan plan, ClusterPlans plans, Optional<RolloutPolicy> policy, boolean firstRun) {
        ObjectNode line = event("fleet_planned");
        ArrayNode groups = line.putArray("groups");
        plan.groups().forEach(group -> group.forEach(groups.addArray()::add));
        ArrayNode divided = line.putArray("divided");
        plan.divided()
                .forEach(whole -> whole.parts()
                        .forEach(divided.addObject()
                                .put("cluster_id", whole.clusterId())
                                .putArray("parts")::add));
        output.line(line);
    }

    @Override
    public void saved(Path file) {
        output.line(event("plan_saved").put("file", file.toString()));
    }

    @Override
    public void started(Path directory, int clusters) {
        output.line(event("fleet_started")
                .put("run", String.valueOf(directory.getFileName()))
                .put("log", FleetLog.file(directory).toString())
                .put("process", ProcessHandle.current().pid()));
    }

    @Override
    public void on(String cluster, Event event) {
        output.line(eventJson.write(event).put("cluster", cluster));
    }

    @Override
    public void waveStarted(int wave, List<ClusterRecord> clusters) {
        output.line(withNames(event("wave_started").put("wave", wave), clusters));
    }

    @Override
    public void updated(ClusterRecord cluster) {
        output.line(event("cluster_updated").setAll(fleetJson.write(cluster)));
    }

    @Override
    public void soaking(int wave, Duration time) {
        output.line(event("wave_soaking").put("wave", wave).put("time", time.toMillis() / 1000.0));
    }

    @Override
    public void waitingForFirstWave(List<ClusterRecord> clusters, Duration timeout) {
        output.line(withNames(event("first_wave_awaited"), clusters));
    }

    @Override
    public void ended(RecordedFleet fleet, List<ClusterRecord> clusters) {
        output.line(summary("fleet_ended", fleet, clusters));
    }

    /** Prints the line of {@code rappel status --json}. */
    public void status(RecordedFleet fleet) {
        output.line(summary("fleet_status", fleet, fleet.clusters()).put("running", fleet.isRunning()));
    }

    private ObjectNode summary(String name, RecordedFleet fleet, List<ClusterRecord> clusters) {
        ObjectNode line = event(name)
                .put("run", fleet.name())
                .put("well", FleetState.outcome(clusters).isEmpty());
        fleet.state().stopReason().ifPresent(reason -> line.put("stopped", reason));
        ArrayNode rows = line.putArray("clusters");
        clusters.forEach(cluster -> rows.add(fleetJson.write(cluster)));
        return line.set("next", eventJson.commands(fleet.next()));
    }

    @Override
    public void close() {}
}
