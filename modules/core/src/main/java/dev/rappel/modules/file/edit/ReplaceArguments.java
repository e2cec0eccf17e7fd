package dev.rappel.modules.file.edit;

import dev.rappel.engine.text.syntax.Substitution;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.path.FileOwnership;
import java.util.Optional;

/** Arguments of {@code replace}, with Ansible's names and semantics. */
public record ReplaceArguments(
        @Doc("The absolute path of an existing file on the host. A symbolic link is followed.")
        @ExampleValue("/etc/hosts")
        String path,

        @Doc("A Python regular expression. `^` and `$` match at every line, and a match may span lines.")
        @ExampleValue("^Port")
        String regexp,

        @Doc("The replacement, in which `\\1` or `\\g<name>` refers to a group. If omitted, matches are removed.")
        @ExampleValue("ListenPort")
        Optional<String> replace,

        @Doc("A regular expression in which `.` also matches a newline. Only the text after its first match is edited.")
        @ExampleValue("BEGIN")
        Optional<String> after,

        @Doc("Like `after`, but only the text before its last match is edited; with `after`, before its next match.")
        @ExampleValue("END")
        Optional<String> before,

        @Doc("A command that validates the new content before it replaces the file; `%s` is the path of the"
                + " temporary file. On a nonzero exit status the old file is kept.")
        @ExampleValue("/usr/sbin/sshd -t -f %s")
        Optional<String> validate,

        @FlattenedRecord FileOwnership ownership)
        implements TextEditArguments {

    public ReplaceArguments {
        var _ = new EditedFileArguments(path, false, validate, ownership);
        var _ = new TextReplacement(regexp, replace.orElse(""), after.orElse(""), before.orElse(""));
    }

    @Override
    public EditedFileArguments file() {
        return new EditedFileArguments(path, false, validate, ownership);
    }

    @Override
    public boolean adds() {
        return true;
    }

    @Override
    public String missingFileHelp() {
        return "correct `path`, or create the file in an earlier task";
    }

    @Override
    public String idempotenceHelp() {
        return "change `regexp` so that it does not match the replaced text";
    }

    @Override
    public Optional<String> obstacle(String text) {
        try {
            var _ = edit(edit(text));
            return Optional.empty();
        } catch (StackOverflowError e) {
            return Optional.of("is too long for a repeated group in `regexp`, such as `(.|\\n)*`; use `[\\s\\S]*`");
        }
    }

    @Override
    public String edit(String text) {
        return new TextReplacement(regexp, replace.orElse(""), after.orElse(""), before.orElse(""))
                .apply(text)
                .map(Substitution.Result::text)
                .orElse(text);
    }
}
