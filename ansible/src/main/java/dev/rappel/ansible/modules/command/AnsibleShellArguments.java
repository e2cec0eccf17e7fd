package dev.rappel.ansible.modules.command;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import java.util.List;

/** Arguments of Ansible's {@code shell}. */
public record AnsibleShellArguments(
        @FreeForm @Doc("The script.") @ExampleValue("\"du -s /srv | cut -f1\"")
        String cmd,

        @Doc("The shell, which is called with `-c` and the script.") @DefaultValue("/bin/sh") @ExampleValue("/bin/bash")
        String executable,

        @FlattenedRecord Context context,
        @FlattenedRecord Streams streams,
        @FlattenedRecord Safety safety)
        implements AnsibleCommand {

    public AnsibleShellArguments {
        if (cmd.isEmpty()) {
            throw new IllegalArgumentException("the command is empty");
        }
    }

    @Override
    public Style style() {
        return Style.SHELL;
    }

    @Override
    public List<String> commandLine() {
        return List.of(executable.isEmpty() ? "/bin/sh" : executable, "-c", cmd);
    }

    @Override
    public String text() {
        return cmd;
    }
}
