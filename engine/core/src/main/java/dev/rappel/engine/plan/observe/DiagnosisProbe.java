package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.module.Symptoms;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the guards for the remedies of the services that a plan involves. Only the inventory group that is named like a
 * service is examined, because its bundled playbooks would run on that group.
 *
 * @param unreachable the hosts that the plays have left out for that reason
 */
public record DiagnosisProbe(CallResolver calls, Hosts hosts, LearnedValues values, List<String> unreachable) {
    private static final RunAs ROOT = RunAs.of("root");

    /**
     * The remedies for one cluster.
     *
     * @param limit selects its hosts, if the operator's own limit would not
     */
    public record Found(List<Remedy> remedies, Optional<String> limit) {}

    public List<Found> of(List<Play> plays, List<PlayPlan> plans, Failure.Reason reason) throws InterruptedException {
        Set<String> modules = plans.stream()
                .flatMap(plan -> plan.tasks().stream())
                .map(TaskPlan::module)
                .collect(Collectors.toSet());
        List<Found> found = new ArrayList<>();
        for (ServiceGuard guard : calls.modules().guards()) {
            Optional<PlayPlan> first = plans.stream()
                    .filter(plan -> involves(plan, guard.service()))
                    .findFirst();
            if (first.isPresent()) {
                ask(guard, plays.get(first.get().number()), new Symptoms(modules, reason))
                        .ifPresent(found::add);
            }
        }
        return found;
    }

    private static boolean involves(PlayPlan plan, String service) {
        return plan.clusters().stream().anyMatch(cluster -> cluster.service().equals(service))
                || plan.tasks().stream().anyMatch(task -> task.module().startsWith(service + "."));
    }

    private Optional<Found> ask(ServiceGuard guard, Play play, Symptoms symptoms) throws InterruptedException {
        Set<String> group = play.names().addresses(guard.service(), play.span()).keySet();
        List<String> members = play.hosts().stream().filter(group::contains).toList();
        if (members.isEmpty() || play.strategy().partition().isPresent()) {
            return Optional.empty();
        }
        List<String> lost = unreachable.stream().filter(group::contains).toList();
        Set<String> excluded = new TreeSet<>(group);
        members.forEach(excluded::remove);
        // The diagnosis takes no privileges that the play does not have.
        RunAs user =
                calls.privileges(play, play.names().host(members.getFirst()).orElseThrow(), _ -> true)
                                .contains(ROOT)
                        ? ROOT
                        : RunAs.LOGIN;
        HostAccess host = new ForwardingHost(
                HostAccessWithPeers.partitionHosts(hosts, members, user).getFirst()) {
            @Override
            public List<String> unreachableHosts() {
                return lost;
            }
        };
        try {
            return Optional.of(new Found(
                    guard.diagnose(host, symptoms, excluded, new MemberFinder(calls, play, values).settings()),
                    Optional.of(Stream.concat(members.stream(), lost.stream()).collect(Collectors.joining(",")))
                            .filter(_ -> !play.pattern().equals(guard.service()))));
        } catch (Failure unknown) {
            return Optional.empty(); // The command's own failure is reported.
        }
    }
}
