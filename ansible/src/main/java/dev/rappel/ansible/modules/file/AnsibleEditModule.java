package dev.rappel.ansible.modules.file;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.file.ansible.BlockedException;
import dev.rappel.modules.file.ansible.FileAttributes;
import dev.rappel.modules.file.ansible.PathPlan;
import dev.rappel.modules.file.ansible.PathSnapshot;
import dev.rappel.modules.file.ansible.Permissions;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PathEntry;
import dev.rappel.modules.file.path.PathQuery;
import dev.rappel.modules.file.path.PathState;
import dev.rappel.modules.file.path.UploadedContent;
import java.util.List;
import java.util.Optional;

/** Ansible's modules that edit a text file. They differ only in their arguments, which compute the edit. */
public final class AnsibleEditModule<A extends Record & TextEdit> extends PathModule<A, HostPath> {
    public static final ModuleSpec<AnsibleLineinfileArguments> LINEINFILE = ModuleSpec.of(
            "ansible.builtin.lineinfile",
            AnsibleLineinfileArguments.class,
            "Adds, replaces or removes a line in a file.",
            """
            - lineinfile: {path: /etc/app.conf, regexp: ^port=, line: port=80}
            """);
    public static final ModuleSpec<AnsibleBlockinfileArguments> BLOCKINFILE = ModuleSpec.of(
            "ansible.builtin.blockinfile",
            AnsibleBlockinfileArguments.class,
            "Adds, updates or removes a block of lines.",
            """
            - blockinfile: {path: /etc/hosts, block: 10.0.0.1 db1}
            """);
    public static final ModuleSpec<AnsibleReplaceArguments> REPLACE = ModuleSpec.of(
            "ansible.builtin.replace",
            AnsibleReplaceArguments.class,
            "Replaces every match of a regular expression.",
            """
            - replace: {path: /etc/app.conf, regexp: ^debug, replace: "#debug"}
            """);

    public static final ModuleSpec<IniFileArguments> INI_FILE = ModuleSpec.of(
            "community.general.ini_file",
            IniFileArguments.class,
            "Sets or removes an option or a section in an INI file.",
            """
            - ini_file: {path: /etc/app.ini, section: server, option: port, value: "80"}
            """);

    /** Marks a finished edit that would change its own output, so that it is neither verified nor repeated. */
    private static final String NOT_IDEMPOTENT = PathPlan.INTERNAL_PREFIX + "not_idempotent";

    // Ansible's `rc` of a failed edit, which roles test to tolerate a missing file.
    private static final int RC_NOT_A_FILE = 256;
    private static final int RC_MISSING = 257;

    private final ModuleSpec<A> spec;

    public AnsibleEditModule(ModuleSpec<A> spec) {
        this.spec = spec;
    }

    @Override
    public ModuleSpec<A> spec() {
        return spec;
    }

    @Override
    FileAttributes attributes(A args) {
        return args.file().attributes();
    }

    private PathQuery query(A args, HostPath path) {
        return attributes(args)
                .query(path, args.follow(), Optional.of(PathQuery.Wanted.anything(PathQuery.EDIT_LIMIT)));
    }

    @Override
    public ObservationMethod<State<HostPath>> observe(ModuleCall<A> call) {
        EditedFile file = call.args().file();
        return observePaths(call, List.of(file.path()), paths -> {
            HostPath path = paths.getFirst().location();
            return new PathSnapshot.Request(
                            List.of(query(call.args(), path)), file.options().backup())
                    .observe(file.attributes().deadline(), snapshot -> new State<>(path, snapshot));
        });
    }

    @Override
    void plan(PathPlan plan, HostPath path, ModuleCall<A> call) throws BlockedException {
        A args = call.args();
        PathQuery query = query(args, path);
        if (args instanceof AnsibleLineinfileArguments || args instanceof AnsibleBlockinfileArguments) {
            plan.result().put("diff", emptyDiff(path));
        }
        Optional<String> before = content(path, plan.state(query).at());
        if (before.isEmpty() && args.missingFileMessage().isPresent()) {
            plan.result().put("msg", args.missingFileMessage().get());
            return;
        }
        if (before.isEmpty() && !args.create()) {
            throw new BlockedException(
                            "Path " + path.text() + " does not exist", "correct `path`, or create the file first")
                    .returning(new ResultBuilder().put("rc", RC_MISSING).fields());
        }
        TextEdit.Outcome outcome = edit(args, before);
        outcome.fields().forEach(plan.result()::put);
        plan.result().put("msg", outcome.applicable() ? args.message(Optional.empty(), false) : outcome.message());
        if (!outcome.applicable()) {
            return;
        }
        Permissions permissions = attributes(args).permissions();
        boolean finished = call.done()
                .filter(done -> done.fields().containsKey(NOT_IDEMPOTENT))
                .isPresent();
        boolean writes = !finished && !before.equals(Optional.of(outcome.text()));
        boolean permissionsChange;
        if (writes) {
            plan.createParents(query, Permissions.DEFAULT);
            PathState state = plan.state(query);
            PathEntry.Owned inherited = plan.inherited(state);
            PathEntry.Owned owned = plan.resolve(permissions, inherited, false, state);
            Value text = new Value.Text(outcome.text());
            UploadedContent content = UploadedContent.of(call.secret().isEmpty() ? text : new Value.Secret(text));
            outcome.fields().forEach(plan.report()::put);
            plan.write(query, content, owned, args.file().options(), args.backupField());
            if (!edit(args, Optional.of(outcome.text())).text().equals(outcome.text())) {
                plan.report().put(NOT_IDEMPOTENT, true);
            }
            permissionsChange = !owned.equals(inherited);
        } else {
            permissionsChange = plan.setPermissions(query, permissions);
        }
        plan.report().put("msg", args.message(Optional.of(outcome.message()).filter(_ -> writes), permissionsChange));
    }

    /** Returns the {@code diff} of Ansible's modules without {@code --diff}, which has only headers. */
    private static Value emptyDiff(HostPath path) {
        return new Value.ListValue(List.of(
                diffHeaders(path.text() + " (content)")
                        .put("before", "")
                        .put("after", "")
                        .fields(),
                diffHeaders(path.text() + " (file attributes)").fields()));
    }

    private static ResultBuilder diffHeaders(String header) {
        return new ResultBuilder().put("before_header", header).put("after_header", header);
    }

    private static TextEdit.Outcome edit(TextEdit edit, Optional<String> content) throws BlockedException {
        try {
            return edit.edit(content);
        } catch (StackOverflowError e) {
            throw new BlockedException(
                    edit.file().path() + " is too long for a repeated group such as `(.|\\n)*`",
                    "use a character class such as `[\\s\\S]*`");
        }
    }

    /** Returns the text of the file; empty if it is missing. */
    private static Optional<String> content(HostPath path, PathEntry entry) throws BlockedException {
        return switch (entry) {
            case PathEntry.Absent _ -> Optional.empty();
            case PathEntry.RegularFile file when file.text().isPresent() -> file.text();
            case PathEntry.RegularFile _ -> throw new BlockedException(PathQuery.notEditable(path.text(), entry));
            case PathEntry.Link _ ->
                throw new BlockedException(path.text() + " is " + entry.noun(), "set `path` to the link's target");
            default ->
                throw new BlockedException(path.text() + " is " + entry.noun(), "correct `path`")
                        .returning(new ResultBuilder().put("rc", RC_NOT_A_FILE).fields());
        };
    }
}
