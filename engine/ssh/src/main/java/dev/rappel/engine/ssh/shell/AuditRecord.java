package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.ssh.transport.ShellQuoting;
import dev.rappel.engine.ssh.transport.SudoState;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shell code that tells sudo's I/O log what a shell behind a {@link SudoRelay} runs: each script with its paths, units
 * and exit status, and a user's command. Other arguments and all output may hold secrets. Not thread-safe.
 *
 * <p>For any other shell, all of this code is empty.
 */
public final class AuditRecord {
    /** The relay's pipe to sudo's standard input. */
    private static final String LOG = "4";

    private static final Pattern PATH_OR_UNIT =
            Pattern.compile("(?:/[\\w.@+~-]+){2,}/?|[\\w@.-]+\\.(?:service|socket|target|timer|mount)");

    private final RemoteCommand shell;
    private final SudoState sudo;
    private final Map<String, Integer> scriptNumbers = new HashMap<>();

    AuditRecord(RemoteCommand shell, SudoState sudo) {
        this.shell = shell;
        this.sudo = sudo;
    }

    /** Returns a command that records a masked text. It does not end the line. */
    public static String ofText(RemoteCommand shell, String text) throws Failure {
        return shell.isRelayed() ? "printf '%s\\n' " + ShellQuoting.quoted("rappel: " + text) + " >&" + LOG + "; " : "";
    }

    /** A script's code is recorded once, and is referred to by its number afterwards. */
    String before(Script script) throws Failure {
        if (!shell.isRelayed()) {
            return "";
        }
        boolean isNew = !scriptNumbers.containsKey(script.text());
        int number = scriptNumbers.computeIfAbsent(script.text(), _ -> scriptNumbers.size() + 1);
        String definition = isNew ? ofText(shell, sudo.mask("script " + number + " is:\n" + script.text())) : "";
        String subject = script.command().isEmpty()
                ? script.parameters().stream()
                        .flatMap(value -> value instanceof Value.Text(String text) ? Stream.of(text) : Stream.empty())
                        .filter(PATH_OR_UNIT.asMatchPredicate())
                        .collect(Collectors.joining(" "))
                : script.command();
        return definition + ofText(shell, sudo.mask("run script " + number + ": " + subject)) + "\n";
    }

    /** Keeps a script, and any daemon that it starts, from inheriting the log. */
    String closeDescriptor() {
        return shell.isRelayed() ? " " + LOG + ">&-" : "";
    }

    /** Records the exit status of the command before, and preserves it. */
    String after() {
        return shell.isRelayed() ? "rappel_record_status $?\n" : "";
    }

    /** The function that {@link #after} calls. */
    static final String FUNCTIONS =
            "rappel_record_status() { echo \"rappel: status $1\" >&" + LOG + "; return \"$1\"; }\n";
}
