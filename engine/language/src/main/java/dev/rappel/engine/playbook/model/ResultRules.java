package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import dev.rappel.engine.module.HiddenContent;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * How a task's result is interpreted. Each list holds conditions that must all be true, and is empty if the task does
 * not have the keyword.
 *
 * @param changedWhen overrides whether the task reports a change
 * @param failedWhen overrides whether the task has failed
 * @param ignoreErrors whether the host continues after the module has failed
 * @param ignoreUnreachable whether the host continues if the task cannot reach it, or its delegate
 * @param noLog whether the result is secret
 * @param diff whether file content is shown and stored; by default only if every user of the host may read it
 * @param delegateFacts whether facts belong to the host that the task is delegated to
 */
public record ResultRules(
        ResultFormat format,
        List<Expression> changedWhen,
        List<Expression> failedWhen,
        List<Expression> ignoreErrors,
        List<Expression> ignoreUnreachable,
        List<Expression> noLog,
        Optional<Expression> diff,
        boolean delegateFacts) {

    public static final ResultRules NATIVE = new ResultRules(
            ResultFormat.NATIVE, List.of(), List.of(), List.of(), List.of(), List.of(), Optional.empty(), false);

    public ResultRules {
        changedWhen = List.copyOf(changedWhen);
        failedWhen = List.copyOf(failedWhen);
        ignoreErrors = List.copyOf(ignoreErrors);
        ignoreUnreachable = List.copyOf(ignoreUnreachable);
        noLog = List.copyOf(noLog);
    }

    /** Whether the task may succeed although its module fails. */
    public boolean toleratesFailure() {
        return !failedWhen.isEmpty() || !ignoreErrors.isEmpty();
    }

    /** Returns what the keyword {@code diff} asks for. A condition that cannot be evaluated counts as false. */
    public HiddenContent.Request diffRequest(NameBindings names) {
        if (diff.isEmpty()) {
            return HiddenContent.Request.NONE;
        }
        return diff.get().evaluate(names) instanceof EvaluationResult.Known(Value.Bool flag) && flag.truth()
                ? HiddenContent.Request.SHOW
                : HiddenContent.Request.HIDE;
    }

    public ResultRules withDiff(Optional<Expression> shown) {
        return new ResultRules(
                format, changedWhen, failedWhen, ignoreErrors, ignoreUnreachable, noLog, shown, delegateFacts);
    }
}
