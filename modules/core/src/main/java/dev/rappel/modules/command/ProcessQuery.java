package dev.rappel.modules.command;

import dev.rappel.engine.command.ProcessSelector;
import dev.rappel.engine.module.Script;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessSupervisors;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the calls of {@code select-processes.sh}. */
final class ProcessQuery {
    private static final String SCRIPT =
            ProcessSupervisors.SCRIPT + ScriptFactory.text(ProcessQuery.class, "select-processes.sh");

    private static final Pattern ELEVATES = Pattern.compile("(?<![\\w.-])(?:sudo|doas|su|pkexec|run0)(?![\\w./-])");

    private ProcessQuery() {}

    /** @param text that of the command */
    static Script of(ProcessSelector processes, String text) {
        Stream<String> options = Stream.of(
                processes.kind().name(), Boolean.toString(ELEVATES.matcher(text).find()));
        return ScriptFactory.reading(
                SCRIPT, Stream.concat(options, processes.arguments().stream()).toArray(String[]::new));
    }
}
