package dev.rappel.engine.event;

import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.text.syntax.ShellWords;
import java.util.List;

/**
 * A command that the operator can run next.
 *
 * @param arguments the arguments of {@code rappel}, with secrets masked
 * @param inputs the placeholders among them, which the operator has to replace
 */
public record NextCommand(Purpose purpose, List<String> arguments, List<RollbackRecipe.Input> inputs) {
    public NextCommand {
        arguments = List.copyOf(arguments);
        inputs = List.copyOf(inputs);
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
