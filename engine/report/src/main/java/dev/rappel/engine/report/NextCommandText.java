package dev.rappel.engine.report;

import dev.rappel.engine.event.NextCommand;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the commands that the operator can run next, one per line. */
public final class NextCommandText {
    static final int LABEL_WIDTH = 12;

    private NextCommandText() {}

    /** Renders the commands, or returns an empty list if there are none. */
    public static List<String> lines(List<NextCommand> commands) {
        List<String> lines = new ArrayList<>();
        boolean resumes = commands.stream().anyMatch(command -> command.purpose() == NextCommand.Purpose.RESUME);
        List<String> without = List.of();
        for (NextCommand command : commands) {
            if (resumes && command.purpose() == NextCommand.Purpose.RUN_AGAIN) {
                continue; // one way forward
            }
            if (!command.without().equals(without)) {
                without = command.without();
                lines.add("if %s %s lost for good, and no cluster lists a member there any more:"
                        .formatted(HostNameRanges.brief(without), without.size() == 1 ? "is" : "are"));
            }
            lines.add(OutputSanitizer.pad(label(command.purpose()), LABEL_WIDTH) + command.line());
            for (RollbackRecipe.Input input : command.inputs()) {
                lines.add(" ".repeat(LABEL_WIDTH) + "where " + input.placeholder() + " is " + input.description());
            }
        }
        return lines;
    }

    /** Returns a copy of the failure with the commands appended to its help text. */
    public static Failure appendTo(Failure failure, List<NextCommand> commands) {
        return replaceHelp(failure, Set.of(), lines(commands));
    }

    private static String label(NextCommand.Purpose purpose) {
        return switch (purpose) {
            case RESUME -> "resume:";
            case RUN_AGAIN -> "run again:";
            case ROLLBACK -> "roll back:";
            case UNDO -> "undo:";
            case PLAN -> "plan again:";
        };
    }

    /** Returns a copy of the failure whose help has other lines in place of some. */
    public static Failure replaceHelp(Failure failure, Set<String> removed, List<String> added) {
        return failure.help(
                Stream.concat(failure.help().lines().filter(line -> !removed.contains(line)), added.stream())
                        .collect(Collectors.joining("\n")));
    }
}
