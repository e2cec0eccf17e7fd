package dev.rappel.modules.file.edit;

import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.FileSpecs;
import dev.rappel.modules.file.path.FileOwnership;
import dev.rappel.modules.file.path.FilePlacement;
import dev.rappel.modules.file.path.FilePlacementModule;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.Optional;

/** The common base of {@code lineinfile}, {@code blockinfile} and {@code replace}, which edit the text of a file. */
public final class EditModule<A extends Record & TextEditArguments> extends FilePlacementModule<A> {
    public static final ModuleSpec<LineinfileArguments> LINEINFILE =
            ModuleSpec.of("lineinfile", LineinfileArguments.class, """
                Adds, replaces or removes a line in a file. The plan shows a diff. The previous \
                file is backed up, so the change can be rolled back. Use \
                `blockinfile` for several lines, and `template` to manage the whole file.\
                """, """
                - name: Root logs in with a key only
                  lineinfile:
                    path: /etc/ssh/sshd_config
                    regexp: ^#?PermitRootLogin
                    line: PermitRootLogin prohibit-password
                    validate: /usr/sbin/sshd -t -f %s
                  become: true
                """).results(FileSpecs.placedFileResults());

    public static final ModuleSpec<BlockinfileArguments> BLOCKINFILE =
            ModuleSpec.of("blockinfile", BlockinfileArguments.class, """
                Adds, updates or removes a block of lines between two marker lines in a file. The \
                markers are compatible with Ansible's. The plan shows a diff. The previous file is \
                backed up, so the change can be rolled back.\
                """, """
                - name: Names of the cluster's hosts
                  blockinfile:
                    path: /etc/hosts
                    marker: "# {mark} cluster"
                    block: |
                      10.0.0.1 db1
                      10.0.0.2 db2
                  become: true
                """).results(FileSpecs.placedFileResults());

    public static final ModuleSpec<ReplaceArguments> REPLACE =
            ModuleSpec.of("replace", ReplaceArguments.class, """
        Replaces every match of a regular expression in a UTF-8 file. The plan shows a diff, and \
        the change can be rolled back. Unlike in Ansible, a replacement that would change the \
        file again on every run is refused, and the result has no `msg` or `rc`.\
        """, """
        - name: Disable swap at boot
          replace:
            path: /etc/fstab
            regexp: '^([^#\\n].* swap .*)$'
            replace: '# \\1'
          become: true
        """).results(FileSpecs.placedFileResults());

    private final ModuleSpec<A> spec;

    public EditModule(ModuleSpec<A> spec) {
        this.spec = spec;
    }

    @Override
    public ModuleSpec<A> spec() {
        return spec;
    }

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
            return PathQuery.notEditable(path, state.at()).blocked();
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
