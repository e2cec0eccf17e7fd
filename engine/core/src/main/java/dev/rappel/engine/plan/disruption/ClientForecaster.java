package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Collects the planned acts that clients may notice, by cluster and across plays, and asks the guards for a forecast. */
public final class ClientForecaster {
    /**
     * A step that the clients of a service may notice.
     *
     * @param partition the hosts that are changed with the step's own
     */
    private record Finding(
            ServiceGuard guard,
            Optional<AffectedMember> member,
            List<Act> acts,
            CallResolution.Ready<?, ?> call,
            List<String> partition,
            GuardSettings settings,
            DisruptionPlanner.Access access) {

        /** Only an interruption names its cluster. Any other act is taken to concern the cluster of its partition. */
        boolean sharesClusterWith(Finding later) {
            if (member.isPresent() && later.member.isPresent()) {
                return member.get().cluster().equals(later.member.get().cluster());
            }
            return guard.service().equals(later.guard.service()) && partition.contains(later.call.on());
        }
    }

    private final Parallel parallel;

    private final List<Finding> findings = new ArrayList<>();

    public ClientForecaster(Parallel parallel) {
        this.parallel = parallel;
    }

    /** Notes the steps of a play that {@link DisruptionPlanner#guard} has examined. Queries no host. */
    public void collect(PlayPlan plan, PlayReview.PlannedPlay play) {
        for (PlannedStep step : play.steps()) {
            if (!step.onPath()
                    || step.call().isEmpty()
                    || !(plan.outcomeAt(step.place()) instanceof PlannedOutcome.Acts planned)) {
                continue;
            }
            CallResolution.Ready<?, ?> call = step.call().get();
            for (ServiceGuard guard : play.finder().guardsOn(call.on())) {
                Optional<AffectedMember> member = play.interrupted().at(step.place()).stream()
                        .filter(affected -> affected.service().equals(guard.service()))
                        .findFirst();
                Effect noticeable = new ClientForecast.Noticeable(guard.service());
                if (member.isPresent()
                        || planned.acts().stream().anyMatch(act -> act.effects().contains(noticeable))) {
                    findings.add(new Finding(
                            guard,
                            member,
                            planned.acts(),
                            call,
                            play.partitions().partitionOf(call.on()),
                            play.finder().settings(step.task(), call),
                            play.access()));
                }
            }
        }
    }

    /** Returns one forecast for each cluster whose guard has something to say; none for a blocked plan. */
    public List<ClientForecast> forecasts(List<PlayPlan> plays) throws Failure, InterruptedException {
        boolean blocked = plays.stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(TaskPlan::outcomes)
                .anyMatch(PlannedOutcome.Blocked.class::isInstance);
        if (blocked) {
            return List.of();
        }
        return parallel.map(byCluster(), ClientForecaster::forecast).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Each cluster's first finding is an interruption if it has one, because that identifies the cluster. */
    private List<List<Finding>> byCluster() {
        List<List<Finding>> clusters = new ArrayList<>();
        for (Finding finding : findings.stream()
                .sorted(Comparator.comparing(each -> each.member().isEmpty()))
                .toList()) {
            clusters.stream()
                    .filter(cluster -> cluster.getFirst().sharesClusterWith(finding))
                    .findFirst()
                    .ifPresentOrElse(
                            cluster -> cluster.add(finding), () -> clusters.add(new ArrayList<>(List.of(finding))));
        }
        return clusters;
    }

    private static Optional<ClientForecast> forecast(List<Finding> cluster) throws Failure, InterruptedException {
        Finding first = cluster.getFirst();
        List<ClientForecast.PlannedAct> acts = new ArrayList<>();
        for (Finding finding : cluster) {
            Optional<ServiceMember> member = finding.member().map(AffectedMember::member);
            finding.acts()
                    .forEach(act -> acts.add(
                            new ClientForecast.PlannedAct(finding.call().on(), act, member)));
        }
        try {
            HostAccess host = first.access().to(first.call().on(), first.call().privileges());
            return first.guard().forecast(host, acts, first.settings());
        } catch (Failure failure) {
            if (failure.kind() == Failure.Kind.INVALID) {
                throw failure;
            }
            return Optional.of(new ClientForecast(
                    first.guard().service(),
                    Optional.empty(),
                    List.of("no estimate: " + failure.what()),
                    ModuleCall.nothing()));
        }
    }
}
