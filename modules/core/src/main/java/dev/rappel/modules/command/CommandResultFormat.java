package dev.rappel.modules.command;

import dev.rappel.engine.module.CommandLike;
import dev.rappel.engine.module.FailedResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.command.CommandState.Ran;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Converts a command's result to result fields and error messages. */
public final class CommandResultFormat {
    /** The offset that a shell adds to the signal number to form the exit status of a killed command. */
    static final int SIGNAL = 128;

    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    private static final int MAX_OUTPUT_LINES = 20;

    private CommandResultFormat() {}

    /** Removes the last line break from each output. */
    static Ran trimmed(Ran ran) {
        return new Ran(ran.status(), trimmed(ran.out()), trimmed(ran.err()), ran.start(), ran.seconds());
    }

    private static String trimmed(String output) {
        String text = output.endsWith("\n") ? output.substring(0, output.length() - 1) : output;
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    static Value.MapValue write(Ran ran) {
        return new ResultBuilder()
                .put("rc", ran.status())
                .put("stdout", ran.out())
                .put("stderr", ran.err())
                .put("start", ran.start())
                .put("seconds", new Value.Decimal(ran.seconds()))
                .fields();
    }

    public static Ran read(Value.MapValue given) {
        return new Ran(
                given.fields().get("rc") instanceof Value.Int(long status, var _) ? (int) status : 0,
                text(given, "stdout"),
                text(given, "stderr"),
                text(given, "start"),
                given.fields().get("seconds") instanceof Value.Decimal(double seconds, var _) ? seconds : 0);
    }

    private static String text(Value.MapValue given, String name) {
        Value value = given.fields().get(name);
        Value open = value instanceof Value.Secret hidden ? hidden.reveal() : value;
        return open instanceof Value.Scalar scalar ? scalar.written() : "";
    }

    /** Returns the result that the task's {@code register} variable receives. */
    static Value.MapValue full(Ran ran) {
        SequencedMap<String, Value> fields = new LinkedHashMap<>(write(ran).fields());
        fields.put("stdout_lines", lines(ran.out()));
        fields.put("stderr_lines", lines(ran.err()));
        return new Value.MapValue(fields);
    }

    private static Value lines(String text) {
        return new Value.ListValue(text.lines().<Value>map(Value.Text::new).toList());
    }

    /** Describes how a command exited, for example {@code make exited with status 2}. */
    static String ended(String command, Ran ran) {
        return command + " " + describeStatus(ran.status());
    }

    /** Whether the status is that of SIGKILL or SIGTERM. These come from outside, unlike a crash or a broken pipe. */
    public static boolean wasKilled(int status) {
        return status == SIGNAL + 9 || status == SIGNAL + 15;
    }

    private static String describeStatus(int status) {
        return status > SIGNAL && status < SIGNAL + 65
                ? "was killed by signal " + (status - SIGNAL)
                : "exited with status " + status;
    }

    static Failure failure(String command, Ran ran) {
        List<String> errors = last(ran.err());
        List<String> evidence = new ArrayList<>(last(ran.out()));
        evidence.addAll(errors);
        Failure failure = Failure.of(Failure.Kind.FAILED, ended(command, ran))
                .why(errors.isEmpty() ? "" : errors.getLast())
                .evidence(evidence)
                .cause(new FailedResult(full(ran)))
                .reason(wasKilled(ran.status()) ? CommandLike.Reason.CUT_OFF : Failure.Reason.UNKNOWN);
        return failure.help(
                switch (ran.status()) {
                    case NOT_FOUND -> "the command was probably not found on the host; use its absolute path";
                    case NOT_EXECUTABLE ->
                        "the task's user cannot execute the command or enter the working directory: check the permissions,"
                                + " or add `become: true`";
                    default -> "if this status is not an error, add it to `ok`";
                });
    }

    /** Returns the last non-blank lines of a command's output. */
    static List<String> last(String output) {
        List<String> lines = output.lines().filter(l -> !l.isBlank()).toList();
        return lines.subList(Math.max(0, lines.size() - MAX_OUTPUT_LINES), lines.size());
    }
}
