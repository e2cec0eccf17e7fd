package dev.rappel.modules.file.ansible;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.FileOwnership;

/** Ends the planning of a task that cannot run in the current state. */
public final class BlockedException extends Exception {
    private static final long serialVersionUID = 1;

    private final transient FileOwnership.Obstacle obstacle;
    private transient Value.MapValue result = ModuleCall.nothing();

    /** Creates a blocker that a command or a package installation could remove. */
    public BlockedException(String why, String help) {
        this(why, help, Change.Lifted.BY_PROGRAMS);
    }

    public BlockedException(String why, String help, Change.Lifted lifted) {
        this(new FileOwnership.Obstacle(why, help, lifted));
    }

    public BlockedException(FileOwnership.Obstacle obstacle) {
        super(obstacle.why(), null, false, false);
        this.obstacle = obstacle;
    }

    /** Sets the result fields that the failed task still returns. */
    public BlockedException returning(Value.MapValue fields) {
        result = fields;
        return this;
    }

    public Value.MapValue result() {
        return result;
    }

    public <S> Change<S> change() {
        return obstacle.blocked();
    }
}
