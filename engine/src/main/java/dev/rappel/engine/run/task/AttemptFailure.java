package dev.rappel.engine.run.task;

import dev.rappel.engine.run.state.AttemptResult;
import dev.rappel.engine.run.state.AttemptResult.Recourse;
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

    AttemptResult.Failed result() {
        return new AttemptResult.Failed(failure, recourse);
    }
}
