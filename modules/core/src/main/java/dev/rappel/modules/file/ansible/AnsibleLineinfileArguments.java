package dev.rappel.modules.file.ansible;

import dev.rappel.engine.text.syntax.Substitution;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.edit.LineinfileArguments;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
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
    private static final String BOF = "BOF";
    private static final String EOF = "EOF";
    private static final Pattern TERMINATOR = Pattern.compile("[\r\n]+\\z");

    public AnsibleLineinfileArguments {
        Optional<Pattern> pattern = regexp.map(written -> ByteLines.pattern("regexp", written));
        insertafter.ifPresent(written -> ByteLines.pattern("insertafter", written));
        insertbefore.ifPresent(written -> ByteLines.pattern("insertbefore", written));
        if (state == LineinfileArguments.State.PRESENT) {
            String text = line.orElseThrow(() -> new IllegalArgumentException("`state: present` needs `line`"));
            if (backrefs) {
                new Substitution(
                                pattern.orElseThrow(() -> new IllegalArgumentException("`backrefs` needs `regexp`")),
                                text)
                        .check("line");
            }
        } else if (line.isEmpty() && regexp.isEmpty() && searchString.isEmpty()) {
            throw new IllegalArgumentException("`state: absent` needs `line`, `regexp` or `search_string`");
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
        List<String> lines = text.list();
        Map<String, Value> fields = new LinkedHashMap<>(Map.of("backup", new Value.Text("")));
        String message;
        if (state == LineinfileArguments.State.ABSENT) {
            int before = lines.size();
            lines.removeIf(selector().map(Pattern::asPredicate).orElse(this::isWanted));
            fields.put("found", new Value.Int(before - lines.size()));
            message = (before - lines.size()) + " line(s) removed";
        } else {
            message = ensurePresent(lines);
        }
        return new Outcome(text.text(), message, fields, true);
    }

    private Optional<Pattern> selector() {
        return regexp.map(written -> ByteLines.pattern("regexp", written))
                .or(() -> searchString.map(literal -> Pattern.compile(ByteLines.bytes(literal), Pattern.LITERAL)));
    }

    private String wanted() {
        return ByteLines.bytes(line.orElse(""));
    }

    private boolean isWanted(String candidate) {
        return TERMINATOR.matcher(candidate).replaceFirst("").equals(wanted());
    }

    private String ensurePresent(List<String> lines) {
        Optional<Pattern> selector = selector();
        for (int n = 0; selector.isPresent() && n < lines.size(); n++) {
            int i = firstmatch ? n : lines.size() - 1 - n;
            Matcher match = selector.get().matcher(lines.get(i));
            if (match.find()) {
                String expanded = backrefs ? new Substitution(selector.get(), wanted()).expand(match) : wanted();
                lines.set(i, ByteLines.terminated(expanded));
                return "line replaced";
            }
        }
        Predicate<String> isAnchor = insertafter
                .filter(written -> !written.equals(EOF))
                .or(() -> insertbefore)
                .filter(written -> !written.equals(BOF) && !written.isEmpty())
                .map(written -> ByteLines.pattern("insertafter", written).asPredicate())
                .orElse(_ -> false);
        int existing = -1;
        int anchor = -1;
        for (int i = 0; i < lines.size() && !(firstmatch && anchor >= 0); i++) {
            if (isWanted(lines.get(i))) {
                existing = i;
            } else if (isAnchor.test(lines.get(i))) {
                anchor = i;
            }
        }
        if (existing >= 0) {
            lines.set(existing, ByteLines.terminated(wanted()));
            return "line replaced";
        }
        if (!backrefs) {
            insert(lines, anchor);
        }
        return "line added";
    }

    private void insert(List<String> lines, int anchor) {
        int index;
        if (insertafter.or(() -> insertbefore).filter(BOF::equals).isPresent()) {
            index = 0;
        } else if (anchor < 0) {
            index = lines.size();
        } else if (insertafter.isEmpty()) {
            index = anchor;
        } else {
            index = anchor + 1;
            if (index < lines.size() && isWanted(lines.get(index))) {
                return;
            }
        }
        // Ansible would join the new line to an anchor that ends the file without a newline.
        if (index > 0) {
            lines.set(index - 1, ByteLines.terminated(lines.get(index - 1)));
        }
        lines.add(index, wanted() + "\n");
    }
}
