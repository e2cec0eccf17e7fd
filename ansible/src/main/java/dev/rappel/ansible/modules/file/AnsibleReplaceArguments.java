package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.edit.TextReplacement;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code ansible.builtin.replace}. */
public record AnsibleReplaceArguments(
        @FlattenedRecord EditedFile file,

        @Doc("A regular expression; `^` and `$` match at every line.") @ExampleValue("^debug")
        String regexp,

        @Doc("The replacement, which may refer to groups.") @DefaultValue("\"\"")
        String replace,

        @Doc("A regular expression. Only the text after it is edited.") @DefaultValue("\"\"")
        String after,

        @Doc("A regular expression. Only the text before it is edited.") @DefaultValue("\"\"")
        String before,

        @Doc("The encoding of the file; only UTF-8 is supported.") @DefaultValue("utf-8")
        String encoding)
        implements TextEdit {
    public AnsibleReplaceArguments {
        var _ = new TextReplacement(regexp, replace, after, before);
        if (!encoding.matches("(?i)utf[-_]?8")) {
            throw new IllegalArgumentException("`encoding` must be `utf-8`");
        }
    }

    @Override
    public boolean create() {
        return false;
    }

    @Override
    public Outcome edit(Optional<String> content) {
        TextReplacement replacement = new TextReplacement(regexp, replace, after, before);
        String text = content.orElse("");
        Map<String, Value> fields = Map.of("rc", new Value.Int(0));
        return replacement
                .apply(text)
                .map(result -> new Outcome(result.text(), result.count() + " replacements made", fields, true))
                .orElseGet(() -> new Outcome(
                        text,
                        "Pattern for before/after params did not match the given file: " + replacement.sectionPattern(),
                        fields,
                        false));
    }
}
