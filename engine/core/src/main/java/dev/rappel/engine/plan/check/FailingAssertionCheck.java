package dev.rappel.engine.plan.check;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.plan.order.HostPartitions;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.RegisteredResultBuilder;
import dev.rappel.engine.plan.resolve.ResultJudge;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.value.NameBindings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the Ansible tasks, such as {@code assert} and {@code fail}, that need no host to fail and so would block a plan. */
public final class FailingAssertionCheck {
    private static final Set<String> ASSERTIONS = Set.of("ansible.builtin.assert", "ansible.builtin.fail");

    /** Most assertions fail on all hosts or on none, and a plan finds the rest. */
    private static final int MAX_HOSTS = 20;

    private FailingAssertionCheck() {}

    /** Returns a warning for the first such task. Those after it often fail for the same reason. */
    public static Optional<Diagnostic> first(List<Playbook> playbooks, CallResolver calls, Inventory inventory) {
        AssignedVariables assigned = new AssignedVariables();
        for (Playbook playbook : playbooks) {
            for (Play play : playbook.plays()) {
                assigned.addPlay(play);
                Optional<Diagnostic> found = play.tasks().stream()
                        .filter(task -> stopsTheRun(play, task))
                        .flatMap(task -> HostPartitions.executors(play, task, inventory).stream()
                                .limit(MAX_HOSTS)
                                .flatMap(host -> failures(play, task, host, assigned.on(host.name()), calls)))
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static boolean stopsTheRun(Play play, Task task) {
        return ASSERTIONS.contains(task.module().name())
                && !task.scope().isCopy()
                && !task.results().toleratesFailure()
                && !task.isRescue()
                && play.rescuingBlock(task).isEmpty();
    }

    private static Stream<Diagnostic> failures(
            Play play, Task task, Host host, NameBindings known, CallResolver calls) {
        return calls.iterations(play, task, host, known).stream()
                .filter(iteration ->
                        iteration.prepare(known) instanceof CallResolution.Ready<?, ?> ready && fails(ready))
                .map(_ -> Diagnostic.error(
                                PlaybookErrorCode.FAILING_ASSERTION,
                                "this task fails, so a plan is blocked",
                                task.span())
                        .asWarning()
                        .note("on `" + host.name() + "`"));
    }

    private static <A extends Record, S> boolean fails(CallResolution.Ready<A, S> ready) {
        return ready.module().observe(ready.call()) instanceof ObservationMethod.Known<S>(S state)
                && RegisteredResultBuilder.isTrue(ready.module().result(state, ready.call()), ResultJudge.FAILED);
    }
}
