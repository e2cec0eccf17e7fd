package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.RollbackAdvisor;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records the rollback instructions for each play in the journal, so that they are available even if the run is
 * killed.
 */
final class RollbackTracker {
    private final RunLog log;
    private final TaskInputs inputs;
    private final List<RollbackAdvisor> advisors;

    RollbackTracker(RunLog log, TaskInputs inputs) {
        this.log = log;
        this.inputs = inputs;
        this.advisors = inputs.calls().modules().rollbackAdvisors();
    }

    void enter(Play play) {
        Optional<RollbackRecipe> rollback = play.hosts().stream().findFirst().flatMap(host -> advise(play, host));
        if (!rollback.equals(log.state().rollback())) {
            log.emit(new Event.RollbackChanged(log.now(), rollback));
        }
    }

    private Optional<RollbackRecipe> advise(Play play, String host) {
        Set<String> modules =
                play.tasks().stream().map(task -> task.module().name()).collect(Collectors.toSet());
        NameBindings names = play.names()
                .bindings(inputs.host(host), List.of(), inputs.values().bindings(host));
        return advisors.stream()
                .flatMap(advisor -> advisor.advise(modules, name -> value(names, name)).stream())
                .findFirst();
    }

    private static Optional<Value> value(NameBindings names, String name) {
        return names.find(name) instanceof NameBindings.Known(Value value) ? Optional.of(value) : Optional.empty();
    }
}
