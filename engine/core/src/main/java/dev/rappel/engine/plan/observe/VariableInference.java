package dev.rappel.engine.plan.observe;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.InferredVariables;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceGuard;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks the service guards for their {@link InferredVariables}. */
public record VariableInference(Inventory inventory, CallResolver calls, Hosts hosts) {
    public InferredVariables of(List<Play> plays) throws InterruptedException {
        Set<String> modules = plays.stream()
                .flatMap(play -> play.tasks().stream())
                .map(task -> task.module().name())
                .collect(Collectors.toSet());
        Map<String, Map<String, String>> byHost = new TreeMap<>();
        List<Notice> notices = new ArrayList<>();
        for (ServiceGuard guard : calls.modules().guards()) {
            List<Play> using = plays.stream()
                    .filter(play -> !play.hosts().isEmpty()
                            && play.tasks().stream()
                                    .anyMatch(task -> task.module().name().startsWith(guard.service() + ".")))
                    .toList();
            // Plays on different hosts may be about different clusters.
            if (using.stream().map(play -> Set.copyOf(play.hosts())).distinct().count() != 1) {
                continue;
            }
            Play first = using.getFirst();
            RunAs user = calls.elevatedPrivileges(
                    first, inventory.host(first.hosts().getFirst()).orElseThrow());
            InferredVariables found = guard.inferVariables(
                    HostAccessWithPeers.partitionHosts(hosts, first.hosts(), user),
                    modules,
                    new MemberFinder(calls, first, new LearnedValues()).settings());
            found.byHost()
                    .forEach((host, values) ->
                            byHost.computeIfAbsent(host, _ -> new TreeMap<>()).putAll(values));
            notices.addAll(found.notices().all());
        }
        return new InferredVariables(byHost, Notices.of(notices));
    }
}
