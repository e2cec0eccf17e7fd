package dev.rappel.modules.file.edit;

import dev.rappel.engine.text.syntax.Substitution;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Arguments of {@code lineinfile}, with Ansible's names and semantics. */
@MutuallyExclusive({"regexp", "search_string"})
@MutuallyExclusive({"insertafter", "insertbefore"})
public record LineinfileArguments(
        @FlattenedRecord EditedFileArguments file,

        @Doc("Whether the line should be present in the file or absent.") @DefaultValue("present")
        State state,

        @Doc("The line, without a newline. Not required with `state: absent` and `regexp`.")
        @ExampleValue("PermitRootLogin no")
        Optional<String> line,

        @Doc("A Python regular expression. The last matching line is replaced with `line`; with `state: absent`,"
                + " all matching lines are removed.")
        @ExampleValue("^#?PermitRootLogin")
        Optional<String> regexp,

        @Doc("Like `regexp`, but matches a literal substring.") @ExampleValue("PermitRootLogin")
        Optional<String> searchString,

        @Doc("A regular expression. If no line is replaced, `line` is inserted after the last match, or else at the"
                + " end of the file.")
        @ExampleValue("^#?Port")
        Optional<String> insertafter,

        @Doc("Like `insertafter`, but inserts before the line; `BOF` means the beginning of the file.")
        @ExampleValue("^Match")
        Optional<String> insertbefore,

        @Doc("Whether `\\1` or `\\g<name>` in `line` refers to a group of `regexp`. If `regexp` matches nothing,"
                + " the file is left unchanged.")
        @DefaultValue("false")
        boolean backrefs,

        @Doc("Whether to use the first matching line instead of the last.") @DefaultValue("false")
        boolean firstmatch)
        implements TextEditArguments {

    /** A backreference or escape in {@code line}. Unlike in a {@link Substitution}, any other backslash is literal. */
    private static final Pattern REFERENCE = Pattern.compile("\\\\(?:[1-9][0-9]?|g<\\w+>|[\\\\nt])");

    public LineinfileArguments {
        LineEdit.check(state, line, regexp.or(() -> searchString));
        if (line.filter(l -> l.strip().contains("\n")).isPresent()) {
            throw new IllegalArgumentException("`line` must be a single line; use `blockinfile` for several");
        }
        if (regexp.or(() -> searchString).filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException("an empty `regexp` matches every line");
        }
        if (backrefs && regexp.isEmpty()) {
            throw new IllegalArgumentException("`backrefs` needs `regexp`");
        }
        Optional<Pattern> pattern = regexp.map(r -> PythonPattern.of("regexp", r, 0));
        if (backrefs) {
            pattern.ifPresent(p -> REFERENCE
                    .matcher(line.orElse(""))
                    .results()
                    .forEach(reference -> new Substitution(p, reference.group()).check("line")));
        }
        insertafter.ifPresent(r -> PythonPattern.of("insertafter", r, 0));
        insertbefore.ifPresent(r -> PythonPattern.of("insertbefore", r, 0));
    }

    @Override
    public boolean adds() {
        return state == State.PRESENT;
    }

    @Override
    public String edit(String text) {
        TextLines lines = new TextLines(text);
        String own = line.orElse("").replaceFirst("\r?\n$", "");
        Optional<Pattern> selector = regexp.map(r -> PythonPattern.of("regexp", r, 0))
                .or(() -> searchString.map(s -> Pattern.compile(s, Pattern.LITERAL)));
        Anchor anchor = Anchor.ofNative(insertafter, insertbefore);
        // Unlike in Ansible, a line is not added at the start of a file that has it further down.
        boolean insertsAtStart = adds() && firstmatch && anchor.index(lines, lines.find(anchor.matches(), true)) == 0;
        LineEdit edit = new LineEdit(
                own,
                selector,
                backrefs ? Optional.of(match -> expand(own, selector.orElseThrow(), match)) : Optional.empty(),
                insertsAtStart ? Anchor.START : anchor,
                firstmatch);
        if (adds()) {
            edit.applyTo(lines);
        } else {
            edit.removeFrom(lines);
        }
        return lines.toString();
    }

    private static String expand(String line, Pattern pattern, MatchResult match) {
        return REFERENCE
                .matcher(line)
                .replaceAll(reference ->
                        Matcher.quoteReplacement(new Substitution(pattern, reference.group()).expand(match)));
    }

    /** Whether the line, block or option should be present. */
    public enum State {
        PRESENT,
        ABSENT
    }
}
