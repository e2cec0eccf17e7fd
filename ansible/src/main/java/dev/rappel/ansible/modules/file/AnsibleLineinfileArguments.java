package dev.rappel.ansible.modules.file;

import dev.rappel.engine.text.syntax.Substitution;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.edit.Anchor;
import dev.rappel.modules.file.edit.LineEdit;
import dev.rappel.modules.file.edit.LineinfileArguments;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Arguments of {@code ansible.builtin.lineinfile}. */
@MutuallyExclusive({"regexp", "search_string"})
@MutuallyExclusive({"insertafter", "insertbefore"})
public record AnsibleLineinfileArguments(
        @FlattenedRecord EditedFile file,

        @Doc("Whether the line should be present or absent.") @DefaultValue("present")
        LineinfileArguments.State state,

        @Doc("The line.") @ExampleValue("port=80") Optional<String> line,

        @Doc("A regular expression for the line to replace, or the lines to remove.") @ExampleValue("^port=")
        Optional<String> regexp,

        @Doc("Like `regexp`, but a literal substring.") @ExampleValue("port=")
        Optional<String> searchString,

        @Doc("A regular expression for the line that a new line follows, or `EOF`.") @ExampleValue("^host=")
        Optional<String> insertafter,

        @Doc("A regular expression for the line that a new line precedes, or `BOF`.") @ExampleValue("BOF")
        Optional<String> insertbefore,

        @Doc("Whether `line` may refer to groups of `regexp`. If so, no line is added.") @DefaultValue("false")
        boolean backrefs,

        @Doc("Whether to use the first match instead of the last.") @DefaultValue("false")
        boolean firstmatch,

        @Doc("Whether to create a missing file.") @DefaultValue("false")
        boolean create)
        implements TextEdit {
    public AnsibleLineinfileArguments {
        Optional<Pattern> pattern = regexp.map(written -> ByteLines.pattern("regexp", written));
        insertafter.ifPresent(written -> ByteLines.pattern("insertafter", written));
        insertbefore.ifPresent(written -> ByteLines.pattern("insertbefore", written));
        LineEdit.check(state, line, regexp.or(() -> searchString));
        if (backrefs && state == LineinfileArguments.State.PRESENT) {
            Pattern groups = pattern.orElseThrow(() -> new IllegalArgumentException("`backrefs` needs `regexp`"));
            new Substitution(groups, line.orElseThrow()).check("line");
        }
    }

    @Override
    public Optional<String> missingFileMessage() {
        return Optional.of("file not present").filter(_ -> state == LineinfileArguments.State.ABSENT);
    }

    @Override
    public String backupField() {
        return "backup";
    }

    @Override
    public Outcome edit(Optional<String> content) throws BlockedException {
        if (content.isEmpty() && backrefs) {
            throw new BlockedException("Path " + file.path() + " does not exist", "`backrefs` needs an existing file");
        }
        ByteLines text = new ByteLines(content.orElse(""));
        Map<String, Value> fields = new LinkedHashMap<>(Map.of("backup", new Value.Text("")));
        String message;
        if (state == LineinfileArguments.State.ABSENT) {
            int found = request().removeFrom(text);
            fields.put("found", new Value.Int(found));
            message = found + " line(s) removed";
        } else {
            message = request().applyTo(text) ? "line replaced" : "line added";
        }
        return new Outcome(text.text(), message, fields, true);
    }

    private LineEdit request() {
        String wanted = ByteLines.bytes(line.orElse(""));
        Optional<Pattern> selector = regexp.map(written -> ByteLines.pattern("regexp", written))
                .or(() -> searchString.map(literal -> Pattern.compile(ByteLines.bytes(literal), Pattern.LITERAL)));
        Optional<Function<MatchResult, String>> expansion =
                backrefs ? selector.map(pattern -> new Substitution(pattern, wanted)::expand) : Optional.empty();
        return new LineEdit(wanted, selector, expansion, anchor(), firstmatch);
    }

    /** Unlike {@code blockinfile}, this module ignores an empty expression and accepts {@code insertafter: BOF}. */
    private Anchor anchor() {
        if (insertafter.equals(Optional.of("BOF"))) {
            return Anchor.START;
        }
        return Anchor.of(
                insertafter.filter(written -> !written.isEmpty()),
                insertbefore.filter(written -> !written.isEmpty()),
                written -> ByteLines.pattern("insertafter", written));
    }
}
