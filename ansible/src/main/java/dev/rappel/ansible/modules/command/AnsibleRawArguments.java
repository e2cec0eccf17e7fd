package dev.rappel.ansible.modules.command;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import java.util.List;

/** Arguments of Ansible's {@code raw}. */
public record AnsibleRawArguments(
        @FreeForm @Doc("The script.") @ExampleValue("uptime")
        String cmd,

        @Doc("The shell. Default: the login shell, or `/bin/sh` with `become`.")
        @DefaultValue("''")
        @ExampleValue("/bin/bash")
        String executable,

        @FlattenedRecord Safety safety)
        implements AnsibleCommand {

    @Override
    public Style style() {
        return Style.RAW;
    }

    @Override
    public List<String> commandLine() {
        return List.of(executable, "-c", cmd);
    }

    @Override
    public String text() {
        return cmd;
    }
}
