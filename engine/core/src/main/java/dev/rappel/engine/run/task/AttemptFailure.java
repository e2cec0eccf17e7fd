package dev.rappel.engine.run.task;

import dev.rappel.engine.run.guard.Request;
import dev.rappel.engine.run.state.RunNotices;
import dev.rappel.engine.run.task.TaskResult.Recourse;
import dev.rappel.engine.text.Failure;

/** Ends an attempt. Unlike a {@link Failure}, it has been judged by the step in which it occurred. */
final class AttemptFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final Failure failure;
    private final Recourse recourse;

    AttemptFailure(Failure failure, Recourse recourse) {
        super(null, failure, false, false);
        this.failure = failure;
        this.recourse = recourse;
    }

    /** For a failure that a task may at most retry, because it is not the task's own or a member may be down. */
    static AttemptFailure intolerable(Failure failure) {
        boolean mayRetry = failure.kind() == Failure.Kind.FAILED
                || (failure.kind() == Failure.Kind.REFUSED
                        && !failure.is(Request.Reason.NOT_ALLOWED)
                        && !failure.is(RunNotices.Reason.HAZARD));
        return new AttemptFailure(failure, mayRetry ? Recourse.RETRY : Recourse.NONE);
    }

    TaskResult.Failed result() {
        return new TaskResult.Failed(failure, recourse);
    }
}
