package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.edit.Anchor;
import dev.rappel.modules.file.edit.BlockEdit;
import dev.rappel.modules.file.edit.LineinfileArguments;
import dev.rappel.modules.file.edit.TextLines;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Arguments of {@code ansible.builtin.blockinfile}. */
@MutuallyExclusive({"insertafter", "insertbefore"})
public record AnsibleBlockinfileArguments(
        @FlattenedRecord EditedFile file,

        @Doc("Whether the block should be present or absent.") @DefaultValue("present")
        LineinfileArguments.State state,

        @Doc("The lines between the markers. If empty, the block is removed.") @DefaultValue("\"\"")
        String block,

        @Doc("The line before and after the block.") @DefaultValue("\"# {mark} ANSIBLE MANAGED BLOCK\"")
        String marker,

        @Doc("The value of `{mark}` in the opening marker.") @DefaultValue("BEGIN")
        String markerBegin,

        @Doc("The value of `{mark}` in the closing marker.") @DefaultValue("END")
        String markerEnd,

        @Doc("A regular expression for the line that a new block follows, or `EOF`.") @ExampleValue("^127")
        Optional<String> insertafter,

        @Doc("A regular expression for the line that a new block precedes, or `BOF`.") @ExampleValue("BOF")
        Optional<String> insertbefore,

        @Doc("Whether to ensure a blank line before the block.") @DefaultValue("false")
        boolean prependNewline,

        @Doc("Whether to ensure a blank line after the block.") @DefaultValue("false")
        boolean appendNewline,

        @Doc("Whether to create a missing file.") @DefaultValue("false")
        boolean create)
        implements TextEdit {
    private static final Pattern MULTILINE_FLAG = Pattern.compile("\\(\\?[a-z]*m[a-z]*\\)");

    public AnsibleBlockinfileArguments {
        insertafter.ifPresent(written -> ByteLines.pattern("insertafter", written));
        insertbefore.ifPresent(written -> ByteLines.pattern("insertbefore", written));
        if ((markerBegin + markerEnd).contains("\\")) {
            throw new IllegalArgumentException("a backslash in `marker_begin` or `marker_end` is not supported");
        }
    }

    private boolean isPresent() {
        return state == LineinfileArguments.State.PRESENT;
    }

    @Override
    public Optional<String> missingFileMessage() {
        return Optional.of("File " + file.path() + " not present").filter(_ -> create && !isPresent());
    }

    private String markerLine(String mark) {
        return ByteLines.bytes(marker.replace("{mark}", mark));
    }

    @Override
    public Outcome edit(Optional<String> content) throws BlockedException {
        ByteLines text = new ByteLines(content.orElse(""));
        boolean adds = isPresent() && !block.isEmpty();
        BlockEdit edit = new BlockEdit(
                markerLine(markerBegin),
                markerLine(markerEnd),
                adds ? List.of(ByteLines.bytes(block).replaceFirst("\n\\z", "")) : List.of(),
                isPresent() && prependNewline,
                isPresent() && appendNewline);
        if (edit.hasReversedMarkers(text)) {
            throw new BlockedException(
                    file.path() + " has an opening marker after the last closing marker",
                    "remove the stray marker; the lines between the two would be deleted");
        }
        // Ansible terminates the preceding line even if it inserts nothing.
        text.terminateBefore(edit.applyTo(text, this::insertionIndex));
        return new Outcome(text.text(), content.isEmpty() ? "File created" : adds ? "Block inserted" : "Block removed");
    }

    private int insertionIndex(TextLines lines) {
        String regexp = insertafter.or(() -> insertbefore).orElse("");
        if (!MULTILINE_FLAG.matcher(regexp).lookingAt()) {
            return Anchor.of(insertafter, insertbefore, written -> ByteLines.pattern("insertafter", written))
                    .index(lines);
        }
        // With `(?m)`, Ansible takes the first match in the whole text.
        String text = lines.toString();
        Matcher match = ByteLines.pattern("insertafter", regexp).matcher(text);
        if (!match.find()) {
            return lines.list().size();
        }
        String preceding = text.substring(0, insertafter.isPresent() ? match.end() : match.start());
        int matched = (int) preceding.chars().filter(c -> c == '\n').count();
        return Math.min(lines.list().size(), insertafter.isPresent() ? matched + 1 : matched);
    }
}
