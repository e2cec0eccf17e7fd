package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskScope;
import dev.rappel.engine.value.NameBindings;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Skips the tasks of a rehearsal whose templates need ansible-core, or a variable that such a task sets. Thread-safe. */
final class AnsibleSkips {
    private final Confinement confinement;
    private final Set<String> unavailable = ConcurrentHashMap.newKeySet();

    AnsibleSkips(Confinement confinement) {
        this.confinement = confinement;
        unavailable.add(TaskScope.NEEDS_ANSIBLE);
    }

    /** Adds the variables that skipped tasks would have set, as unknown. */
    NameBindings visible(NameBindings learned) {
        return learned.withUnknown(unavailable);
    }

    CallResolution skipIfUnavailable(Task task, Host host, NameBindings learned, CallResolution resolution) {
        if (!(resolution instanceof CallResolution.Later(var names))
                || names.stream().noneMatch(unavailable::contains)) {
            return resolution;
        }
        unavailable.addAll(task.assignedNames());
        task.register().ifPresent(unavailable::add);
        String title = CallResolver.title(task, task.scope().bindings(host, learned));
        return confinement.skip(title, host.name(), Confinement.Reason.ANSIBLE, true);
    }
}
