package dev.rappel.modules.command;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import java.util.List;

/** Arguments of {@code shell}. Names follow Ansible where the meaning is the same. */
public record ShellArguments(
        @FreeForm
        @Doc("The script, passed to the shell unchanged: `|`, `>`, `$NAME` and `*` have their usual meaning.")
        @ExampleValue("\"du -s /srv | cut -f1\"")
        String cmd,

        @Doc("The absolute path of the shell. It is called with `-c` and the script.")
        @DefaultValue("/bin/sh")
        @ExampleValue("/bin/bash")
        String executable,

        @FlattenedRecord CommandOptions options)
        implements CommandOrShellArguments {

    public ShellArguments {
        if (cmd.isBlank()) {
            throw new IllegalArgumentException("`cmd` is empty");
        }
        if (!executable.startsWith("/")) {
            throw new IllegalArgumentException("`executable` must be an absolute path, starting with `/`");
        }
    }

    @Override
    public List<String> commandLine() {
        return List.of(executable, "-c", cmd);
    }

    @Override
    public String source() {
        return "cmd";
    }

    @Override
    public String text() {
        return cmd.strip();
    }
}
