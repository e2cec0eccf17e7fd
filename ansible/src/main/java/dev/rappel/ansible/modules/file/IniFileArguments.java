package dev.rappel.ansible.modules.file;

import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import dev.rappel.engine.value.FlattenedRecord;
import dev.rappel.engine.value.MutuallyExclusive;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.WriteOptions;
import dev.rappel.modules.file.edit.LineinfileArguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Arguments of {@code community.general.ini_file}. */
@MutuallyExclusive({"value", "values"})
public record IniFileArguments(
        @Doc("The file on the host.") @ExampleValue("/etc/app.ini")
        String path,

        @Doc("The section. By default, the lines before the first section.") @DefaultValue("\"\"")
        String section,

        @Doc("The option. If omitted, the task concerns the whole section.") @DefaultValue("\"\"")
        String option,

        @Doc("The option's value.") @ExampleValue("\"80\"") Optional<String> value,

        @Doc("The values of an option that occurs several times.") @ExampleValue("[a, b]")
        Optional<List<String>> values,

        @Doc("Whether the option or section should be present or absent.") @DefaultValue("present")
        LineinfileArguments.State state,

        @Doc("Whether other values of the option are removed.") @DefaultValue("true")
        boolean exclusive,

        @Doc("Whether to write no spaces around `=`.") @DefaultValue("false")
        boolean noExtraSpaces,

        @Doc("Whether to keep a line that differs only in spacing.") @DefaultValue("false")
        boolean ignoreSpaces,

        @Doc("Whether an option may have no value.") @DefaultValue("false")
        boolean allowNoValue,

        @Doc("Whether a commented line with the option is replaced.") @DefaultValue("true")
        boolean modifyInactiveOption,

        @Doc("Whether to create a missing file.") @DefaultValue("true")
        boolean create,

        @Doc("Whether to follow a symbolic link. Otherwise a link is refused.") @DefaultValue("false")
        boolean follow,

        @Doc("Whether to keep a timestamped copy of the old file next to it.") @DefaultValue("false")
        boolean backup,

        @FlattenedRecord FileAttributes attributes)
        implements TextEdit {
    private static final String UNCHANGED = "OK";
    private static final String BYTE_ORDER_MARK = Character.toString(0xFEFF);

    public IniFileArguments {
        var _ = new EditedFile(path, WriteOptions.NONE, attributes);
        boolean hasValue = value.isPresent() || !values.orElse(List.of()).isEmpty();
        if (option.isEmpty() && section.isEmpty()) {
            throw new IllegalArgumentException("`section` or `option` is required");
        }
        if (state == LineinfileArguments.State.PRESENT && !allowNoValue && (!hasValue || option.isEmpty())) {
            throw new IllegalArgumentException(
                    "`state: present` needs `option` and `value`, or `allow_no_value: true`");
        }
    }

    @Override
    public EditedFile file() {
        return new EditedFile(path, new WriteOptions(backup, Optional.empty()), attributes);
    }

    boolean isPresent() {
        return state == LineinfileArguments.State.PRESENT;
    }

    @Override
    public Optional<String> missingFileMessage() {
        return Optional.of(UNCHANGED).filter(_ -> create && !isPresent());
    }

    @Override
    public String message(Optional<String> edit, boolean permissionsChange) {
        return edit.orElse(UNCHANGED);
    }

    @Override
    public Outcome edit(Optional<String> content) {
        String original = content.orElse("");
        String body = original.startsWith(BYTE_ORDER_MARK) ? original.substring(1) : original;
        ByteLines text = new ByteLines(body.isEmpty() ? "\n" : body);
        text.list().replaceAll(ByteLines::terminated);
        Optional<String> message = new IniEditor(this).edit(text.list());
        boolean changes = message.isPresent() || !(body.isEmpty() || body.endsWith("\n"));
        return new Outcome(
                changes ? text.text() : original,
                message.orElse(UNCHANGED),
                Map.of("path", new Value.Text(path)),
                true);
    }
}
