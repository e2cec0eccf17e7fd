package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.TaskContext;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.playbook.model.TaskSequence;
import dev.rappel.engine.text.SourceSpan;

/** Sends expanded tasks to a play's sequence. */
record PlayOutput(TaskSequence sequence) implements ExpansionPoint.Output {

    @Override
    public void add(Task task) {
        sequence.add(task);
    }

    @Override
    public void flush(TaskContext context, SourceSpan span) {
        sequence.flush(context.includes(), context.sections());
    }

    @Override
    public boolean isHandler() {
        return false;
    }
}
