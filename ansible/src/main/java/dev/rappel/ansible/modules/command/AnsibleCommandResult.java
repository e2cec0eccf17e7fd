package dev.rappel.ansible.modules.command;

import dev.rappel.ansible.modules.time.PythonTimeFormat;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.command.CommandState;
import dev.rappel.modules.command.CommandState.Need;
import dev.rappel.modules.command.CommandState.Ran;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Builds the result of a command with Ansible's fields. Roles compare its messages, so they are Ansible's too. */
final class AnsibleCommandResult {
    /** The main fields that are known only after the command has run, as the plan lists them. */
    static final Set<String> UNKNOWN = Set.of("rc", "stdout", "stderr");

    /** The line boundaries of Python's {@code str.splitlines}. */
    private static final Pattern LINE_BREAK = Pattern.compile("\\R|[\\x1c-\\x1e]");

    private static final Value NONE = new Value.Nothing();

    private AnsibleCommandResult() {}

    static Value.MapValue of(CommandState state, ModuleCall<? extends AnsibleCommand> call) {
        if (state.ran().isPresent()) {
            Ran ran = state.ran().get();
            return AnsibleCommandScript.whyNotStarted(ran)
                    .map(why -> notStarted(why, call))
                    .orElseGet(() -> finished(ran, call))
                    .fields();
        }
        // The state that a plan promises has no path to name.
        return state.need() instanceof Need.No paths
                        && paths.existing().or(paths::absent).isPresent()
                ? skipped(paths, "Did", call).fields()
                : ModuleCall.nothing();
    }

    /** Only {@code creates} and {@code removes} show whether a command would change anything. */
    static Value.MapValue ofCheckMode(CommandState state, ModuleCall<? extends AnsibleCommand> call) {
        if (state.need() instanceof Need.No paths) {
            return skipped(paths, "Would", call).fields();
        }
        boolean conditional = call.args().context().isConditional();
        ResultBuilder result = call.args().style().usesPython()
                ? notRun("", call).put("rc", 0).put("msg", "Command would have run if not in check mode")
                : conditional
                        ? new ResultBuilder()
                        : new ResultBuilder().put("msg", "Check mode is not supported for this task.");
        return result.put("changed", conditional).put("skipped", !conditional).fields();
    }

    private static ResultBuilder finished(Ran ran, ModuleCall<? extends AnsibleCommand> call) {
        boolean usesPython = call.args().style().usesPython();
        ResultBuilder result = finished(ran, call.args().streams().stripEmptyEnds(), usesPython);
        if (ran.status() != 0 && call.args() instanceof AnsibleCommandArguments command) {
            command.cmd().flatMap(ShellOperatorHint::of).ifPresent(hint -> result.put("help", hint));
        }
        return usesPython && hasTimes(ran) ? result.put("cmd", command(call)) : result;
    }

    /** Returns the result of a background job, whose arguments are not stored. */
    static ResultBuilder ofJob(Ran ran) {
        return finished(ran, true, true);
    }

    /** A resumed run has no times if the journal withheld the result as a secret. */
    private static boolean hasTimes(Ran ran) {
        return ran.start().matches("[0-9T:.Z-]+");
    }

    private static ResultBuilder finished(Ran ran, boolean strips, boolean usesPython) {
        ResultBuilder result = output(
                        strips ? stripped(ran.out()) : ran.out(), strips ? stripped(ran.err()) : ran.err())
                .put("changed", true)
                .put("rc", ran.status());
        if (usesPython && hasTimes(ran)) {
            Instant start = Instant.parse(ran.start());
            Duration delta = Duration.ofMillis(Math.round(ran.seconds() * 1000));
            result.put("start", PythonTimeFormat.of(start))
                    .put("end", PythonTimeFormat.of(start.plus(delta)))
                    .put("delta", PythonTimeFormat.of(delta))
                    .put("msg", "");
        }
        return ran.status() == 0 ? result : result.put("failed", true).put("msg", "non-zero return code");
    }

    private static ResultBuilder notStarted(String why, ModuleCall<? extends AnsibleCommand> call) {
        if (why.equals("chdir")) {
            return notRun("", call)
                    .put("failed", true)
                    .put("rc", call.args().style().usesPython() ? NONE : new Value.Int(2))
                    .put("msg", "Unable to change directory before execution.");
        }
        String line = ShellWords.join(call.args().commandLine());
        return output("", "")
                .put("changed", false)
                .put("failed", true)
                .put("cmd", AnsibleCommandScript.commandText(call, line))
                .put("rc", Integer.parseInt(why))
                .put("msg", "Error executing command.");
    }

    private static ResultBuilder skipped(Need.No paths, String verb, ModuleCall<? extends AnsibleCommand> call) {
        String argument = paths.existing().isPresent() ? "creates" : "removes";
        String finding = paths.existing().isPresent() ? " exists" : " does not exist";
        String path = call.secret().contains(argument)
                ? Value.Secret.MASK
                : paths.existing().or(paths::absent).orElseThrow();
        if (!call.args().style().usesPython()) {
            return new ResultBuilder()
                    .put("changed", false)
                    .put("skipped", true)
                    .put("msg", path + finding + ", matching " + argument + " option");
        }
        return notRun("skipped, since " + path + finding, call)
                .put("rc", 0)
                .put("msg", verb + " not run command since '" + path + "'" + finding);
    }

    private static ResultBuilder notRun(String stdout, ModuleCall<? extends AnsibleCommand> call) {
        return output(stdout, "")
                .put("changed", false)
                .put("cmd", command(call))
                .put("start", NONE)
                .put("end", NONE)
                .put("delta", NONE);
    }

    private static Value command(ModuleCall<? extends AnsibleCommand> call) {
        return call.args().style() == AnsibleCommand.Style.COMMAND
                ? new Value.ListValue(call.args().commandLine().stream()
                        .map(word -> AnsibleCommandScript.commandText(call, word))
                        .toList())
                : AnsibleCommandScript.commandText(call, call.args().text());
    }

    static ResultBuilder output(String stdout, String stderr) {
        return new ResultBuilder()
                .put("stdout", stdout)
                .put("stderr", stderr)
                .put("stdout_lines", lines(stdout))
                .put("stderr_lines", lines(stderr));
    }

    private static String stripped(String output) {
        int end = output.length();
        while (end > 0 && (output.charAt(end - 1) == '\n' || output.charAt(end - 1) == '\r')) {
            end--;
        }
        return output.substring(0, end);
    }

    private static List<String> lines(String text) {
        List<String> lines = List.of(LINE_BREAK.split(text, -1));
        return lines.getLast().isEmpty() ? lines.subList(0, lines.size() - 1) : lines;
    }
}
