package dev.rappel.modules.file.edit;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import java.util.List;
import java.util.Optional;

/** Arguments of {@code blockinfile}, with Ansible's names and semantics. */
@MutuallyExclusive({"insertafter", "insertbefore"})
public record BlockinfileArguments(
        @FlattenedRecord EditedFileArguments file,

        @Doc("Whether the block should be present in the file or absent.") @DefaultValue("present")
        LineinfileArguments.State state,

        @Doc("The lines between the markers. If empty, the block is removed.")
        @DefaultValue("\"\"")
        @ExampleValue("\"10.0.0.1 db1\"")
        String block,

        @Doc("The marker line before and after the block; `{mark}` is replaced with `marker_begin` or `marker_end`."
                + " Each block in a file needs unique markers.")
        @DefaultValue("\"# {mark} ANSIBLE MANAGED BLOCK\"")
        @ExampleValue("\"# {mark} cluster\"")
        String marker,

        @Doc("The value of `{mark}` in the opening marker.") @DefaultValue("BEGIN")
        String markerBegin,

        @Doc("The value of `{mark}` in the closing marker.") @DefaultValue("END")
        String markerEnd,

        @Doc("A regular expression. A new block is inserted after the last matching line, or else at the end of the"
                + " file.")
        @ExampleValue("^127")
        Optional<String> insertafter,

        @Doc("Like `insertafter`, but inserts before the line; `BOF` means the beginning of the file.")
        @ExampleValue("BOF")
        Optional<String> insertbefore,

        @Doc("Whether to ensure a blank line before the block, unless it starts the file.") @DefaultValue("false")
        boolean prependNewline,

        @Doc("Whether to ensure a blank line after the block, unless it ends the file.") @DefaultValue("false")
        boolean appendNewline)
        implements TextEditArguments {
    private static final String MARK = "{mark}";

    public BlockinfileArguments {
        if (!marker.contains(MARK) || markerBegin.equals(markerEnd)) {
            throw new IllegalArgumentException(
                    "`marker` must contain `{mark}`, and `marker_begin` must differ from `marker_end`, or the block"
                            + " cannot be found again");
        }
        if ((marker + markerBegin + markerEnd).contains("\n")) {
            throw new IllegalArgumentException("a marker must be a single line");
        }
        insertafter.ifPresent(r -> PythonPattern.of("insertafter", r, 0));
        insertbefore.ifPresent(r -> PythonPattern.of("insertbefore", r, 0));
    }

    @Override
    public boolean adds() {
        return state == LineinfileArguments.State.PRESENT && !block.isEmpty();
    }

    private BlockEdit request() {
        return new BlockEdit(
                marker.replace(MARK, markerBegin),
                marker.replace(MARK, markerEnd),
                adds() ? block.lines().toList() : List.of(),
                adds() && prependNewline,
                adds() && appendNewline);
    }

    /**
     * Rejects a file with unbalanced markers. Given such a file, Ansible would add a second block or remove lines
     * outside the block.
     */
    @Override
    public Optional<String> obstacle(String text) {
        TextLines lines = new TextLines(text);
        BlockEdit edit = request();
        boolean hasOneMarker = (lines.lastMarker(edit.begin()) < 0) != (lines.lastMarker(edit.end()) < 0);
        if (hasOneMarker || edit.hasReversedMarkers(lines)) {
            return Optional.of("has only one of the lines `%s` and `%s`, or has them in the wrong order"
                    .formatted(edit.begin(), edit.end()));
        }
        return Optional.empty();
    }

    @Override
    public String edit(String text) {
        TextLines lines = new TextLines(text);
        request().applyTo(lines, Anchor.ofNative(insertafter, insertbefore)::index);
        return lines.toString();
    }
}
