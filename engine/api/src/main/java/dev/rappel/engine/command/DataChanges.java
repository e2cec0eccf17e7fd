package dev.rappel.engine.command;

import java.util.List;
import java.util.Map;

/**
 * What a task does that may affect a service's data, as far as its text shows. Paths may contain globs, and a {@code $}
 * for a part that is unknown.
 *
 * @param commands the simple commands that it runs, without those that only print or edit text
 * @param writtenLines the lines that it adds to files
 * @param removed the paths that it deletes or moves away, with everything below them
 * @param overwritten the paths that it copies or extracts to
 */
public record DataChanges(
        List<List<String>> commands, List<String> writtenLines, List<String> removed, List<String> overwritten) {
    public DataChanges {
        commands = List.copyOf(commands);
        writtenLines = List.copyOf(writtenLines);
        removed = List.copyOf(removed);
        overwritten = List.copyOf(overwritten);
    }

    /** @param variables the values of shell variables that the commands do not set themselves */
    public static DataChanges of(List<UserCommand> commands, Map<String, String> variables) {
        return DataChangeFinder.find(commands, variables);
    }
}
