package dev.rappel.modules.command;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.ValueType;

/** The declaration of {@code command}. */
public final class CommandSpec {
    private CommandSpec() {}

    /** The result fields of {@code command} and {@code shell}. */
    static final DeclaredOutput[] RESULT = {
        new DeclaredOutput("rc", ValueType.Simple.WHOLE, "The exit status."),
        new DeclaredOutput("stdout", ValueType.Simple.TEXT, "Standard output, without the last line break."),
        new DeclaredOutput("stderr", ValueType.Simple.TEXT, "Standard error, without the last line break."),
        new DeclaredOutput(
                "stdout_lines", new ValueType.Items(ValueType.Simple.TEXT), "Standard output as a list of lines."),
        new DeclaredOutput(
                "stderr_lines", new ValueType.Items(ValueType.Simple.TEXT), "Standard error as a list of lines."),
        new DeclaredOutput("start", ValueType.Simple.TEXT, "The start time, in ISO 8601 format."),
        new DeclaredOutput("seconds", ValueType.Simple.DECIMAL, "The run time in seconds.")
    };

    public static final ModuleSpec<CommandArguments> COMMAND =
            ModuleSpec.of("command", CommandArguments.class, """
                Runs a command on the host. Use `creates`, `removes` or `unless` to define when it is \
                not needed. Without them, a plan cannot predict whether it will run, and the \
                playbook is not idempotent. It cannot be rolled back.\
                """, """
                - name: Prepare the data directory
                  command:
                    cmd: /usr/bin/appctl init /srv/app
                    creates: /srv/app/.initialised
                """).results(RESULT);
}
