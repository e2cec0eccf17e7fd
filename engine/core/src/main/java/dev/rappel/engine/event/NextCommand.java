package dev.rappel.engine.event;

import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.List;

/**
 * A command that the operator can run next.
 *
 * @param arguments the arguments of {@code rappel}, with secrets masked
 * @param inputs the placeholders among them, which the operator has to replace
 * @param without the hosts that it leaves out; it is meant for the case that they are lost for good
 */
public record NextCommand(
        Purpose purpose, List<String> arguments, List<RollbackRecipe.Input> inputs, List<String> without) {
    public NextCommand {
        arguments = List.copyOf(arguments);
        inputs = List.copyOf(inputs);
        without = List.copyOf(without);
    }

    public NextCommand(Purpose purpose, List<String> arguments, List<RollbackRecipe.Input> inputs) {
        this(purpose, arguments, inputs, List.of());
    }

    /** What a command is for. */
    public enum Purpose {
        RESUME,
        RUN_AGAIN,
        ROLLBACK,
        UNDO,
        PLAN
    }

    /** Returns the shell command line. */
    public String line() {
        return "rappel " + ShellWords.join(arguments);
    }

    /** Whether the command reads the journal of the run that suggests it. */
    public boolean needsJournal() {
        return purpose == Purpose.RESUME || purpose == Purpose.UNDO;
    }
}
