package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.HostPath;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The arguments that control how a file's content is replaced. */
public record WriteOptions(
        @Doc("Whether to keep a timestamped copy of the old file next to it.") @DefaultValue("false")
        boolean backup,

        @Doc("A command that validates the new file before it is moved into place; `%s` is its path.")
        @ExampleValue("/usr/sbin/sshd -t -f %s")
        Optional<String> validate) {
    public static final WriteOptions NONE = new WriteOptions(false, Optional.empty());

    public WriteOptions {
        validate = validate.filter(command -> !command.isEmpty());
        var _ = FilePlacement.validation(validate);
    }

    /** Returns the arguments of the validation command, which is a Python format string. */
    List<String> validation(HostPath file) {
        Pattern placeholder = Pattern.compile("%([%s])");
        return FilePlacement.validation(validate).orElse(List.of()).stream()
                .map(argument -> placeholder
                        .matcher(argument)
                        .replaceAll(match -> match.group(1).equals("%") ? "%" : Matcher.quoteReplacement(file.text())))
                .toList();
    }
}
