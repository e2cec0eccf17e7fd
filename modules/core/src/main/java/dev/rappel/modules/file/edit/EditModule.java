package dev.rappel.modules.file.edit;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.FilePlacementModule;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.Optional;

/** The common base of {@code lineinfile}, {@code blockinfile} and {@code replace}, which edit the text of a file. */
public abstract class EditModule<A extends Record & TextEditArguments> extends FilePlacementModule<A> {
    @Override
    public PathQuery query(ModuleCall<A> call) {
        EditedFileArguments file = call.args().file();
        return new PathQuery(
                file.place(),
                true,
                Optional.of(PathQuery.Wanted.anything(PathQuery.EDIT_LIMIT)),
                file.ownership(),
                false);
    }

    /** The current text of the file; empty if it cannot be edited. */
    private static Optional<String> text(PathState state) {
        return switch (state.at()) {
            case PathEntry.RegularFile plain -> plain.text();
            case PathEntry.Absent _ -> Optional.of("");
            case PathEntry.Directory _, PathEntry.Link _, PathEntry.Other _ -> Optional.empty();
        };
    }

    @Override
    public FilePlacement placement(PathState state, ModuleCall<A> call) {
        Value text = new Value.Text(call.args().edit(text(state).orElse("")));
        return call.args()
                .file()
                .with(
                        UploadedContent.of(call.secret().isEmpty() ? text : new Value.Secret(text)),
                        state.place().orElse(call.args().file().place()));
    }

    @Override
    public Change<PathState> diff(PathState state, ModuleCall<A> call) {
        TextEditArguments edit = call.args();
        String path = edit.file().path();
        if (state.place().isEmpty()) {
            return FileOwnership.unpredictable(edit.file().place()).blocked();
        }
        if (state.at() instanceof PathEntry.Absent) {
            if (!edit.adds() || (edit.file().create() && edit.edit("").isEmpty())) {
                return new Change.None<>();
            }
            if (!edit.file().create()) {
                return new Change.Blocked<>("no such file: " + path, edit.missingFileHelp(), Change.Lifted.BY_PROGRAMS);
            }
        }
        Optional<String> text = text(state);
        if (text.isEmpty()) {
            return new Change.Blocked<>(
                    state.at() instanceof PathEntry.RegularFile
                            ? "%s is not UTF-8 text of at most %s"
                                    .formatted(path, QuantityText.size(PathQuery.EDIT_LIMIT))
                            : path + " is " + state.at().noun(),
                    "edit it with `command`, or replace the whole file with `copy`",
                    Change.Lifted.BY_ACTS);
        }
        Optional<String> obstacle = edit.obstacle(text.get());
        if (obstacle.isPresent()) {
            return new Change.Blocked<>(path + " " + obstacle.get(), "correct the file", Change.Lifted.BY_ACTS);
        }
        String once = edit.edit(text.get());
        return edit.edit(once).equals(once)
                ? super.diff(state, call)
                : new Change.Blocked<>(
                        "the edit is not idempotent: every run would change " + path + " again",
                        edit.idempotenceHelp(),
                        Change.Lifted.BY_ACTS);
    }

    @Override
    public Value.MapValue result(PathState state, ModuleCall<A> call) {
        return state.at() instanceof PathEntry.Absent
                ? new ResultBuilder().put("dest", call.args().file().path()).fields()
                : super.result(state, call);
    }
}
