package dev.rappel.engine.plan.check;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resolve.TaskEvaluation;
import dev.rappel.engine.playbook.check.UnknownDelegateDiagnostic;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The targets of {@code delegate_to} that can be determined without contacting any host.
 *
 * @param hosts the first play that delegates to each host, by host name
 * @param open the first play with a target that is known only at run time
 */
public record DelegatedHosts(SequencedMap<String, Play> hosts, Optional<Play> open) {
    public DelegatedHosts {
        hosts = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(hosts));
    }

    /**
     * @param problems receives an error for each target that is not in the inventory
     */
    public static DelegatedHosts of(List<Playbook> playbooks, Inventory inventory, DiagnosticCollector problems) {
        return of(playbooks, inventory, problems, _ -> true);
    }

    /** Returns the hosts that are delegated to only by tasks with {@code ignore_unreachable}. */
    public static Set<String> optional(List<Playbook> playbooks, Inventory inventory) {
        DiagnosticCollector ignored = new DiagnosticCollector();
        Predicate<Task> needsDelegate =
                task -> task.results().ignoreUnreachable().isEmpty();
        Set<String> candidates = of(playbooks, inventory, ignored, needsDelegate.negate())
                .hosts()
                .keySet();
        if (candidates.isEmpty()) {
            return Set.of();
        }
        DelegatedHosts needed = of(playbooks, inventory, ignored, needsDelegate);
        return candidates.stream()
                .filter(host -> needed.open().isEmpty() && !needed.hosts().containsKey(host))
                .collect(Collectors.toSet());
    }

    private static DelegatedHosts of(
            List<Playbook> playbooks, Inventory inventory, DiagnosticCollector problems, Predicate<Task> selected) {
        AssignedVariables assigned = new AssignedVariables();
        SequencedMap<String, Play> hosts = new LinkedHashMap<>();
        Optional<Play> open = Optional.empty();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                assigned.addPlay(play);
                for (Task task : play.tasks()) {
                    if (task.delegateTo().isPresent() && !task.scope().isCopy() && selected.test(task)) {
                        boolean complete = new DelegatedTask(play, task, inventory, assigned, problems).in(hosts);
                        open = complete ? open : open.or(() -> Optional.of(play));
                    }
                }
            }
        }
        return new DelegatedHosts(hosts, open);
    }

    private record DelegatedTask(
            Play play, Task task, Inventory inventory, AssignedVariables assigned, DiagnosticCollector problems) {

        /** Adds the task's targets to {@code hosts}; returns whether all of them are known. */
        boolean in(SequencedMap<String, Play> hosts) {
            SequencedMap<String, Host> unknown = new LinkedHashMap<>();
            boolean literal = task.delegateTo()
                    .filter(TemplatedValue.Known.class::isInstance)
                    .isPresent();
            boolean complete = true;
            for (Host host : HostPartitions.executors(play, task, inventory)) {
                List<EvaluationResult> names = on(host).delegates();
                for (EvaluationResult to : names) {
                    if (!(to instanceof EvaluationResult.Known(Value.Scalar name))) {
                        complete = false;
                    } else if (inventory.host(name.written()).isPresent()) {
                        hosts.putIfAbsent(name.written(), play);
                    } else {
                        unknown.putIfAbsent(name.written(), host);
                    }
                }
                if (literal && !names.isEmpty()) {
                    break;
                }
            }
            SourceSpan place = task.delegateTo().map(TemplatedValue::span).orElse(task.span());
            unknown.forEach((name, host) -> {
                Diagnostic error = UnknownDelegateDiagnostic.named(name, place, inventory)
                        .note("evaluated for host `" + host.name() + "`");
                problems.add(
                        on(host).mayNeverRaise(error)
                                ? error.asWarning().note("the task fails if a host reaches it")
                                : error);
            });
            return complete;
        }

        private TaskEvaluation on(Host host) {
            return new TaskEvaluation(play, task, host, assigned.on(host.name()));
        }
    }
}
