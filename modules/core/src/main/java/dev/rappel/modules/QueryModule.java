package dev.rappel.modules;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;

/**
 * A read-only module whose state is its result. Any change may affect that result, so a plan treats it as known only
 * if nothing changes before the task.
 */
public interface QueryModule<A extends Record> extends ReadOnlyModule<A, Value.MapValue> {
    @Override
    default boolean seesAnything(ModuleCall<A> call) {
        return true;
    }

    @Override
    default Value.MapValue result(Value.MapValue state, ModuleCall<A> call) {
        return state;
    }

    /** Returns the output of a script that succeeded. A failure quotes only stderr, because stdout may be secret. */
    static String output(ScriptResult reply, String message, String help) throws Failure {
        if (!reply.ok()) {
            throw Failure.of(Failure.Kind.FAILED, message)
                    .why(reply.err().lines().findFirst().orElse("the script exited with status " + reply.status()))
                    .help(help);
        }
        return reply.out();
    }
}
