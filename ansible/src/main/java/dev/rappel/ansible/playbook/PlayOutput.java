package dev.rappel.ansible.playbook;

import dev.rappel.engine.playbook.model.ConditionalInclude;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.text.SourceSpan;
import java.util.List;

/** Sends expanded tasks to a play's sequence. */
record PlayOutput(TaskSequence sequence) implements Place.Output {

    @Override
    public void add(Task task) {
        sequence.add(task);
    }

    @Override
    public void flush(List<ConditionalInclude> conditions, SourceSpan span) {
        sequence.flush(conditions);
    }

    @Override
    public boolean isHandler() {
        return false;
    }
}
