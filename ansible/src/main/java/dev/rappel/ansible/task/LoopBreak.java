package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.JinjaExpression;
import dev.rappel.engine.playbook.model.BuiltInNames;
import dev.rappel.engine.value.Value;

/**
 * Compiles {@code loop_control.break_when} to a condition that skips the remaining iterations.
 *
 * @param register the variable that holds the result of the previous iteration
 */
record LoopBreak(Loop loop, String register) {
    /** The run-time name of the result of a task without {@code register}. */
    static final String PREVIOUS_RESULT = "the previous iteration";

    private static final String CONDITION = "`break_when` has not ended the loop";

    /** Whether an iteration was skipped because the loop had ended. Ansible has no result for it. */
    static boolean isAfterBreak(Value.MapValue result) {
        return new Value.Text(CONDITION).equals(result.fields().get("false_condition"));
    }

    JinjaExpression notReached() {
        Evaluable breaks = Conditions.all(Conditions.of(loop.breakWhen()));
        Evaluable continues = breaks.then((holds, _) -> known(!((Value.Bool) holds).truth()));
        return JinjaExpression.of(
                scope -> evaluate(continues, scope),
                Nodes.string(CONDITION, loop.breakWhen().getFirst().span()));
    }

    private Binding evaluate(Evaluable continues, HostScope scope) {
        if (!(scope.learned(BuiltInNames.ITEMS).orElse(null) instanceof Binding.Known(Value.ListValue(var items))
                && scope.learned(BuiltInNames.ITEM_INDEX).orElse(null) instanceof Binding.Known(Value.Int index))) {
            return new Binding.Unknown(loop.variable());
        }
        if (index.number() == 0) {
            return known(true);
        }
        if (!(scope.learned(register).orElse(null) instanceof Binding.Known(Value.MapValue previous))) {
            return new Binding.Unknown(PREVIOUS_RESULT);
        }
        return isAfterBreak(previous)
                ? known(false)
                : continues.evaluate(scope.with(loop.variables(items, (int) index.number() - 1)));
    }

    private static Binding known(boolean truth) {
        return new Binding.Known(new Value.Bool(truth));
    }
}
