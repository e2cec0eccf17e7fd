package dev.rappel.ansible.modules.command;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.modules.CommandLineSplitter;
import java.util.List;
import java.util.Optional;

/** Arguments of Ansible's {@code command}. */
@MutuallyExclusive(
        value = {"cmd", "argv"},
        required = true)
public record AnsibleCommandArguments(
        @FreeForm @Doc("The command and its arguments, split with shell quoting rules.") @ExampleValue("appctl init")
        Optional<String> cmd,

        @Doc("The command and its arguments as a list.") @ExampleValue("[appctl, init]")
        Optional<List<String>> argv,

        @Doc("Whether `$NAME` and `~` are expanded in each argument.") @DefaultValue("true")
        boolean expandArgumentVars,

        @Doc("Has no effect.") @ExampleValue("/bin/bash") Optional<String> executable,

        @FlattenedRecord Context context,
        @FlattenedRecord Streams streams,
        @FlattenedRecord Safety safety)
        implements AnsibleCommand {

    public AnsibleCommandArguments {
        if (argv.orElseGet(() -> CommandLineSplitter.splitLikeAnsible(cmd.orElse("")))
                .isEmpty()) {
            throw new IllegalArgumentException("the command is empty");
        }
    }

    @Override
    public Style style() {
        return Style.COMMAND;
    }

    @Override
    public List<String> commandLine() {
        return argv.orElseGet(() -> CommandLineSplitter.splitLikeAnsible(cmd.orElse("")));
    }

    @Override
    public String text() {
        return cmd.orElseGet(() -> ShellWords.join(commandLine()));
    }

    @Override
    public boolean expandsArguments() {
        return expandArgumentVars;
    }
}
