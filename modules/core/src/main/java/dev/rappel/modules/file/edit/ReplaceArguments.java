package dev.rappel.modules.file.edit;

import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.modules.file.path.FileOwnership;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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

    private static final String SECTION = "subsection";

    /** Syntax that Java would accept with another meaning: verbose mode, disabling multiline mode, octal escapes, \v. */
    private static final Pattern UNSUPPORTED =
            Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*(\\(\\?[a-z]*(?:x|-[a-z]*m)|\\\\[1-7][0-7]{2}|\\\\v|\\{,})");

    public ReplaceArguments {
        var _ = new EditedFileArguments(path, false, validate, ownership);
        substitution(regexp, replace).check();
        after.ifPresent(written -> compile("after", written, Pattern.DOTALL));
        before.ifPresent(written -> compile("before", written, Pattern.DOTALL));
    }

    private static Pattern compile(String argument, String written, int flags) {
        Matcher unsupported = UNSUPPORTED.matcher(written);
        if (unsupported.find()) {
            throw new IllegalArgumentException("`%s` uses `%s`, which is not supported; write the expression without it"
                    .formatted(argument, unsupported.group(1)));
        }
        return PythonPattern.of(argument, written, flags | Pattern.UNICODE_CHARACTER_CLASS)
                .java();
    }

    private static Substitution substitution(String regexp, Optional<String> replace) {
        return new Substitution(compile("regexp", regexp, Pattern.MULTILINE), replace.orElse(""));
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
        String start = after.orElse("");
        String end = before.orElse("");
        String body = start.isEmpty() || end.isEmpty() ? ".*" : ".*?";
        // Without the anchor, a `before` that does not match would take quadratic time.
        String anchor = start.isEmpty() ? "\\A" : start;
        Matcher section = compile("after", anchor + "(?P<" + SECTION + ">" + body + ")" + end, Pattern.DOTALL)
                .matcher(text);
        if (!section.find() || section.group(SECTION) == null) {
            return text;
        }
        return text.substring(0, section.start(SECTION))
                + substitution(regexp, replace).apply(section.group(SECTION))
                + text.substring(section.end(SECTION));
    }
}
