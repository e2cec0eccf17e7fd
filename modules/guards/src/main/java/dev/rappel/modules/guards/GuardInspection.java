package dev.rappel.modules.guards;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.registry.GuardReport;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Describes what a guard file sees on one host. */
record GuardInspection(ServerQuery query) {

    List<GuardReport> reports() throws Failure, InterruptedException {
        ServerProcesses processes = query.processes();
        List<GuardReport> reports = new ArrayList<>();
        for (String unit : processes.running()) {
            ServerQuery.Reply reply = query.probe(processes, unit);
            reports.add(new GuardReport(
                    unit, state(new PeerQuery(query, unit).complete(reply.sighting())), reply.output()));
        }
        if (reports.isEmpty()) {
            processes.down().forEach(unit -> reports.add(new GuardReport(unit, new GuardReport.Stopped(), List.of())));
        }
        return reports;
    }

    private static GuardReport.State state(Sighting sighting) {
        try {
            return switch (sighting) {
                case Sighting.Absent _ -> new GuardReport.Stopped();
                case Sighting.Standalone _ -> new GuardReport.Standalone();
                case Sighting.Unknown(Failure failure) -> new GuardReport.Unknown(failure);
                case Sighting.Clustered(ClusterView view) -> clustered(view);
            };
        } catch (Failure failure) {
            return new GuardReport.Unknown(failure);
        }
    }

    private static GuardReport.State clustered(ClusterView view) throws Failure {
        SparePolicy.Phase phase = view.isDown() ? SparePolicy.Phase.REPAIR : SparePolicy.Phase.SERVING;
        GuardVerdict verdict = new SparePolicy(view, Set.of(), 0, phase).verdict();
        List<GuardReport.Rule> rules = new ArrayList<>();
        for (Map.Entry<String, Expression> rule : view.file().spare().entrySet()) {
            rules.add(new GuardReport.Rule(rule.getKey(), view.holds(rule.getValue(), Set.of())));
        }
        List<GuardReport.Member> members = view.members().stream()
                .map(member -> new GuardReport.Member(
                        member.name(),
                        member.answers(),
                        member.healthy(),
                        member.leader(),
                        new Value.MapValue(member.listed().keys())))
                .toList();
        return new GuardReport.Clustered(view.id(), view.list().self(), members, rules, verdict);
    }
}
