package dev.rappel.modules.command;

import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.modules.Outputs;

/** The declaration of {@code command}. */
public final class CommandSpec {
    private CommandSpec() {}

    /** The result fields of {@code command} and {@code shell}. */
    private static final DeclaredOutput[] RESULT = {
        Outputs.integer("rc", "The exit status."),
        Outputs.text("stdout", "Standard output, without the last line break."),
        Outputs.text("stderr", "Standard error, without the last line break."),
        Outputs.texts("stdout_lines", "Standard output as a list of lines."),
        Outputs.texts("stderr_lines", "Standard error as a list of lines."),
        Outputs.text("start", "The start time, in ISO 8601 format."),
        Outputs.decimal("seconds", "The run time in seconds.")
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

    public static final ModuleSpec<ShellArguments> SHELL =
            ModuleSpec.of("shell", ShellArguments.class, """
                Runs a shell script on the host, with pipes, redirections and expansion. If you \
                need none of these, `command` is safer. Use `creates`, `removes` or `unless` to \
                define when to skip it. Without them, a plan cannot predict whether it will run, \
                and the playbook is not idempotent. It cannot be rolled back.\
                """, """
                - name: Keep the list of packages
                  shell:
                    cmd: dpkg -l | sort > /srv/packages.txt
                    creates: /srv/packages.txt
                """).results(RESULT);
}
