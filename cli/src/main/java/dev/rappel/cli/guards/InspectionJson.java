package dev.rappel.cli.guards;

import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.json.ValueJson;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Renders an {@link Inspection} as JSON Lines: one for each cluster, and one for each unit or host. */
final class InspectionJson {
    private final KnownSecrets secrets;
    private final boolean verbose;

    /** @param verbose whether to include the probes' output */
    InspectionJson(KnownSecrets secrets, boolean verbose) {
        this.secrets = secrets;
        this.verbose = verbose;
    }

    List<ObjectNode> lines(Inspection inspection) {
        List<ObjectNode> lines = new ArrayList<>();
        inspection.clusters().forEach(cluster -> lines.add(cluster(cluster)));
        inspection.findings().forEach(finding -> lines.add(finding(finding)));
        inspection.hostsWithoutService().forEach(host -> lines.add(host(host).put("state", "absent")));
        inspection.failures().forEach((host, failure) -> lines.add(failed(host(host), failure)));
        return lines;
    }

    private ObjectNode cluster(ClusterStatus cluster) {
        ObjectNode line = event("cluster")
                .put("service", cluster.service())
                .put("id", secrets.mask(cluster.id()))
                .put("healthy", cluster.isHealthy());
        ArrayNode members = line.putArray("members");
        for (ClusterStatus.MemberStatus member : cluster.members()) {
            ObjectNode row = members.addObject()
                    .put("name", secrets.mask(member.name()))
                    .put("healthy", member.isHealthy())
                    .put("leader", member.isLeader())
                    .set("keys", new ValueJson(secrets).write(member.reported().keys()));
            member.hosts().forEach(row.putArray("hosts")::add);
            ObjectNode views = row.putObject("views");
            member.opinions().forEach((opinion, hosts) -> hosts.forEach(views.putArray(name(opinion))::add));
        }
        return line;
    }

    private ObjectNode finding(Inspection.Finding finding) {
        GuardReport report = finding.report();
        ObjectNode line =
                host(finding.host()).put("service", finding.service()).put("unit", secrets.mask(report.unit()));
        if (verbose) {
            secrets.mask(String.join("\n", report.output())).lines().forEach(line.putArray("output")::add);
        }
        return switch (report.state()) {
            case GuardReport.Stopped() -> line.put("state", "stopped");
            case GuardReport.Standalone() -> line.put("state", "standalone");
            case GuardReport.Unknown(Failure failure) -> failed(line, failure);
            case GuardReport.Clustered state -> member(line, state);
        };
    }

    private ObjectNode member(ObjectNode line, GuardReport.Clustered state) {
        line.put("state", "member")
                .put("cluster", secrets.mask(state.id()))
                .put("member", secrets.mask(state.self()))
                .put("spare", name(Sparing.of(state.verdict())));
        switch (state.verdict()) {
            case GuardVerdict.Denied denied -> line.put("why", secrets.mask(denied.why()));
            case GuardVerdict.Allowed allowed ->
                allowed.notices().all().stream()
                        .map(Notice::line)
                        .map(secrets::mask)
                        .forEach(line.putArray("warnings")::add);
        }
        ArrayNode rules = line.putArray("rules");
        state.rules()
                .forEach(rule -> rules.addObject()
                        .put("rule", rule.sentence())
                        .put("holds", rule.holds().orElse(null)));
        return line;
    }

    private ObjectNode failed(ObjectNode line, Failure failure) {
        return line.put("state", failure.kind() == Failure.Kind.UNREACHABLE ? "unreachable" : "unqueryable")
                .set("failure", new EventJson(secrets).failure(failure));
    }

    private static ObjectNode host(String host) {
        return event("host").put("host", host);
    }

    private static ObjectNode event(String name) {
        return JsonNodeFactory.instance.objectNode().put("event", name);
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
