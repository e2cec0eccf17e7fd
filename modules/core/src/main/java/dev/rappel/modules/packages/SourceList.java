package dev.rappel.modules.packages;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.Value;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a file in the one-line format of sources.list(5). Edits leave all other lines as they are. */
record SourceList(String text) {
    /** Returns a line's source, with single spaces and without its comment; empty if the line is disabled. */
    static String source(String line) {
        return line.replaceFirst("(?s)#.*", "").strip().replaceAll("\\s+", " ");
    }

    /** Wraps the text of a source file, as a secret if the task has one or a URL has a password. */
    static Value content(ModuleCall<?> call, String text) {
        boolean secret = !call.secret().isEmpty()
                || Pattern.compile("://[^/\\s]*@").matcher(text).find();
        return secret ? new Value.Secret(new Value.Text(text)) : new Value.Text(text);
    }

    private static String uncommented(String line) {
        return line.replaceFirst("^\\s*#\\s*", "");
    }

    private Stream<String> lines() {
        return Stream.of(text.split("(?<=\n)"));
    }

    /** Whether the file has the source, enabled or commented out. */
    boolean mentions(String source) {
        return lines().anyMatch(line -> source(uncommented(line)).equals(source));
    }

    String enable(String source) {
        return lines().map(line -> source(uncommented(line)).equals(source) ? uncommented(line) : line)
                .collect(Collectors.joining());
    }

    String append(String source) {
        return text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + source + "\n";
    }

    String remove(String source) {
        return lines().filter(line -> !source(line).equals(source)).collect(Collectors.joining());
    }
}
