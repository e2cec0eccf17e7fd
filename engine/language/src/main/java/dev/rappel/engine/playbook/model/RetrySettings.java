package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import java.time.Duration;
import java.util.List;

/**
 * The {@code until}, {@code retries} and {@code delay} of a task.
 *
 * @param until conditions that must all be true; they may use the task's own result. If there are none, the task is
 *     retried until it succeeds
 * @param retries the maximum number of attempts after the first
 * @param delay the pause between attempts, a duration
 */
public record RetrySettings(List<Expression> until, TemplatedValue retries, TemplatedValue delay) {
    /** The default number of retries, the same as in Ansible. */
    public static final int RETRIES = 3;

    /** The default delay between attempts, the same as in Ansible. */
    public static final Duration DELAY = Duration.ofSeconds(5);

    public RetrySettings {
        until = List.copyOf(until);
    }
}
