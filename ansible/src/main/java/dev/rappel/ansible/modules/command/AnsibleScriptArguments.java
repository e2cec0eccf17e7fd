package dev.rappel.ansible.modules.command;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.CommandLineSplitter;
import dev.rappel.modules.command.LocalScript;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Arguments of Ansible's {@code script}. */
public record AnsibleScriptArguments(
        @FreeForm @Doc("The path of a local script, and its arguments in shell syntax.") @ExampleValue("setup.sh --all")
        String cmd,

        @Doc("The program that runs the script. Default: its `#!` line.") @DefaultValue("''") @ExampleValue("python3")
        String executable,

        @Doc("Where the script was found. Default: the path in `cmd`.") @ExampleValue("/srv/roles/app/files/setup.sh")
        Optional<String> src,

        @Doc("The script's text. Default: the content of `src`.") @ExampleValue("echo done")
        Optional<String> content,

        @FlattenedRecord Context context,
        @FlattenedRecord Safety safety)
        implements AnsibleCommand {
    private static final Pattern FIRST_WORD = Pattern.compile("(?s)\\s*(?:[^\\s'\"\\\\]|\\\\.|'[^']*'|\"[^\"]*\")++");

    public AnsibleScriptArguments {
        if (CommandLineSplitter.splitLikeAnsible(cmd).isEmpty()) {
            throw new IllegalArgumentException("`cmd` must start with the path of a script");
        }
        if (!context.chdir().isEmpty() && !context.chdir().startsWith("/")) {
            throw new IllegalArgumentException("`chdir` must be an absolute path");
        }
    }

    LocalScript.Source source() {
        return new LocalScript.Source(
                src.orElseGet(() -> CommandLineSplitter.splitLikeAnsible(cmd).getFirst()), content);
    }

    @Override
    public Style style() {
        return Style.SCRIPT;
    }

    /** Returns a command line that still needs the path of the uploaded script, which becomes {@code $0}. */
    @Override
    public List<String> commandLine() {
        return List.of(
                "/bin/sh",
                "-c",
                executable + " \"$0\"" + FIRST_WORD.matcher(cmd).replaceFirst(""));
    }

    @Override
    public String text() {
        return cmd;
    }
}
