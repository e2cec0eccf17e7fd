package dev.rappel.modules.command;

import dev.rappel.engine.module.FreeForm;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.modules.CommandLineSplitter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Arguments of {@code command}. Names follow Ansible where the meaning is the same. */
@MutuallyExclusive(
        value = {"cmd", "argv"},
        required = true)
public record CommandArguments(
        @FreeForm
        @Doc("The command and its arguments, split at whitespace with shell quoting rules. It is not run through a"
                + " shell: `|`, `>` and `*` have no special meaning, and `$NAME` and `~/` are rejected outside"
                + " single quotes.")
        @ExampleValue("/usr/bin/appctl reload --all")
        Optional<String> cmd,

        @Doc("The command and its arguments as a list; each element is passed unchanged.")
        @ExampleValue("[/usr/bin/appctl, note, 'a literal | sign']")
        Optional<List<String>> argv,

        @FlattenedRecord CommandOptions options)
        implements CommandOrShellArguments {

    public CommandArguments {
        cmd.ifPresent(c -> CommandLineSplitter.split("cmd", c));
        if (argv.filter(commandLine ->
                        commandLine.isEmpty() || commandLine.getFirst().isEmpty())
                .isPresent()) {
            throw new IllegalArgumentException("`argv` must start with a command");
        }
    }

    @Override
    public List<String> commandLine() {
        return argv.orElseGet(() -> CommandLineSplitter.split("cmd", cmd.orElse("")));
    }

    @Override
    public String source() {
        return argv.isPresent() ? "argv" : "cmd";
    }

    @Override
    public String text() {
        return commandLine().stream().map(CommandArguments::quoted).collect(Collectors.joining(" "));
    }

    private static String quoted(String word) {
        boolean plain =
                !word.isEmpty() && word.chars().noneMatch(c -> Character.isWhitespace(c) || "'\"\\".indexOf(c) >= 0);
        return plain ? word : ShellWords.singleQuote(word).replace("\n", "⏎");
    }
}
