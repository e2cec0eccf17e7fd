package dev.rappel.modules.file.ansible;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.modules.file.edit.BlockinfileArguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Arguments of {@code ansible.builtin.blockinfile}. */
@MutuallyExclusive({"insertafter", "insertbefore"})
public record AnsibleBlockinfileArguments(
        @FlattenedRecord EditedFile file,

        @Doc("Whether the block should be present or absent.") @DefaultValue("present")
        BlockinfileArguments.State state,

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
        return state == BlockinfileArguments.State.PRESENT;
    }

    @Override
    public Optional<String> missingFileMessage() {
        return Optional.of("File " + file.path() + " not present").filter(_ -> create && !isPresent());
    }

    private String markerLine(String mark) {
        return ByteLines.bytes(marker.replace("{mark}", mark)) + "\n";
    }

    @Override
    public Outcome edit(Optional<String> content) throws BlockedException {
        ByteLines text = new ByteLines(content.orElse(""));
        List<String> lines = text.list();
        int begin = lines.lastIndexOf(markerLine(markerBegin));
        int end = lines.lastIndexOf(markerLine(markerEnd));
        int index = begin;
        if (begin < 0 || end < 0) {
            index = insertionIndex(lines);
        } else if (begin <= end) {
            lines.subList(begin, end + 1).clear();
        } else {
            throw new BlockedException(
                    file.path() + " has an opening marker after the last closing marker",
                    "remove the stray marker; the lines between the two would be deleted");
        }
        if (index > 0) {
            lines.set(index - 1, ByteLines.terminated(lines.get(index - 1)));
        }
        boolean adds = isPresent() && !block.isEmpty();
        List<String> added = new ArrayList<>();
        if (isPresent() && prependNewline && index > 0 && !lines.get(index - 1).equals("\n")) {
            added.add("\n");
        }
        if (adds) {
            added.addAll(List.of(
                    markerLine(markerBegin), ByteLines.terminated(ByteLines.bytes(block)), markerLine(markerEnd)));
        }
        if (isPresent()
                && appendNewline
                && index < lines.size()
                && !lines.get(index).equals("\n")) {
            added.add("\n");
        }
        lines.addAll(index, added);
        return new Outcome(text.text(), content.isEmpty() ? "File created" : adds ? "Block inserted" : "Block removed");
    }

    private int insertionIndex(List<String> lines) {
        Optional<String> anchor = insertafter
                .filter(written -> !written.equals("EOF"))
                .or(() -> insertbefore.filter(written -> !written.equals("BOF")));
        if (anchor.isEmpty()) {
            return insertbefore.isPresent() ? 0 : lines.size();
        }
        int offset = insertafter.isPresent() ? 1 : 0;
        Pattern pattern = ByteLines.pattern("insertafter", anchor.get());
        if (MULTILINE_FLAG.matcher(anchor.get()).lookingAt()) {
            String text = String.join("", lines);
            Matcher match = pattern.matcher(text);
            if (!match.find()) {
                return lines.size();
            }
            String preceding = text.substring(0, offset == 1 ? match.end() : match.start());
            return Math.min(
                    lines.size(), (int) preceding.chars().filter(c -> c == '\n').count() + offset);
        }
        for (int i = lines.size() - 1; i >= 0; i--) {
            if (pattern.matcher(lines.get(i)).find()) {
                return i + offset;
            }
        }
        return lines.size();
    }
}
