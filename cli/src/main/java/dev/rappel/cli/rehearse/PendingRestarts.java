package dev.rappel.cli.rehearse;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TemplatedValue;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.etcd.change.restart.MemberRestartArguments;
import dev.rappel.modules.systemd.SystemdArguments;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the restarts that a run on the twin has left out because the twin started with the files on production's disk.
 * Unlike {@link MissingChanges} it needs no plan of production, and also finds those that a plan only knows later.
 * Performs no I/O.
 *
 * @param tasks the tasks of the playbooks
 */
record PendingRestarts(List<Task> tasks, RecordedRun run) {
    /** Whether the run checked if the unit on a host is outdated, and did not restart it. */
    boolean isLeftOut(String host, String unit) {
        return !run.plan().isReadOnly() && checks(host, unit) && !restarts(host, unit);
    }

    private boolean checks(String host, String unit) {
        Set<String> checking = tasks.stream()
                .filter(task -> checksIfOutdated(task, unit))
                .map(task -> task.span().at())
                .collect(Collectors.toSet());
        return run.events().stream()
                .anyMatch(event -> event instanceof Event.TaskEnded(var _, var place, var end, var _, var _)
                        && end != Event.TaskEnd.SKIPPED
                        && place.host().equals(host)
                        && checking.contains(run.plan()
                                .plays()
                                .get(place.play())
                                .tasks()
                                .get(place.task())
                                .where()));
    }

    private static boolean checksIfOutdated(Task task, String unit) {
        Class<?> arguments = task.module().record();
        return arguments == MemberRestartArguments.class
                || (arguments == SystemdArguments.class
                        && mayBe(task, "state", "started"::equals)
                        && mayBe(task, "name", name -> unit.equals(name) || unit.equals(name + ".service")));
    }

    /** An argument that is computed for each host may be anything. */
    private static boolean mayBe(Task task, String argument, Predicate<String> wanted) {
        return switch (task.arguments().get(argument)) {
            case null -> false;
            case TemplatedValue.Known(Value.Scalar constant, var _) -> wanted.test(constant.written());
            default -> true;
        };
    }

    private boolean restarts(String host, String unit) {
        return run.entries().stream()
                .filter(entry -> entry.on().equals(host) && entry.hasSucceeded())
                .flatMap(entry -> entry.acts().stream())
                .anyMatch(
                        act -> act.subject().equals(unit) && (act.kind() == Act.Kind.INTERRUPT || act.startsService()));
    }
}
