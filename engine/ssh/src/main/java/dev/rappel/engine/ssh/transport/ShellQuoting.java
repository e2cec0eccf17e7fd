package dev.rappel.engine.ssh.transport;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import java.util.List;
import java.util.regex.Pattern;

/** Quotes strings so that a POSIX shell reads them literally. */
public final class ShellQuoting {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private ShellQuoting() {}

    /** Quotes a string as a single shell word. */
    public static String quoted(String text) throws Failure {
        if (text.indexOf('\0') >= 0) {
            throw Failure.of(Failure.Kind.INVALID, "cannot pass a string that contains a NUL character to a host")
                    .help("remove the NUL character from the value");
        }
        return ShellWords.singleQuote(text);
    }

    /**
     * Returns a script with its parameters and environment, to be run in a subshell so that a
     * syntax error exits only that subshell.
     *
     * @param code a shell word that expands to the script
     */
    public static String body(Script script, String code) throws Failure {
        StringBuilder body = new StringBuilder("set --");
        for (Value parameter : script.parameters()) {
            body.append(' ').append(quoted(word(parameter)));
        }
        body.append('\n');
        for (var variable : script.environment().entrySet()) {
            String name = variable.getKey();
            if (!NAME.matcher(name).matches()) {
                throw Failure.of(Failure.Kind.INVALID, "\"" + name + "\" is not a valid environment variable name")
                        .help("use letters, digits and _ only");
            }
            body.append(name).append('=').append(quoted(word(variable.getValue())));
            body.append("; export ").append(name).append('\n');
        }
        return body.append("eval ").append(code).append('\n').toString();
    }

    /** Converts a value to the string that a script receives. Secrets are revealed. */
    public static String word(Value value) {
        return switch (value) {
            case Value.Secret secret -> word(secret.reveal());
            case Value.Nothing nothing -> "";
            case Value.Scalar scalar -> scalar.written();
            case Value.ListValue items -> throw notScalar(value);
            case Value.MapValue fields -> throw notScalar(value);
        };
    }

    private static IllegalArgumentException notScalar(Value value) {
        return new IllegalArgumentException(
                "script arguments must be scalars, not " + value.getClass().getSimpleName());
    }

    /** Returns {@code ": command"} for appending to a message if the script is one short line, and "" otherwise. */
    public static String commandSuffix(String script) {
        String line = script.strip();
        return line.lines().count() != 1 || line.length() > 80 ? "" : ": " + line;
    }

    /** Returns a script's title for logs: its first comment, or its first line. */
    public static String title(String script) {
        String first = script.strip().lines().findFirst().orElse("");
        String line = script.lines()
                .filter(l -> l.startsWith("# ") && !l.startsWith("# shellcheck "))
                .map(l -> l.substring(2))
                .findFirst()
                .orElse(first);
        return line.length() > 80 ? line.substring(0, 79) + "…" : line;
    }

    /** Returns the last non-blank lines of an output. */
    public static List<String> lastLines(String text, int limit) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        return lines.subList(Math.max(0, lines.size() - limit), lines.size());
    }
}
