package dev.rappel.modules.account;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Remover;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.PathChangeSteps;
import dev.rappel.modules.file.path.PlannedAccount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Creates, changes or removes a group. */
public sealed class GroupModule implements Remover<GroupArguments, GroupModule.Group> permits AnsibleGroupModule {
    private static final String FLUSH = ShellResource.compact(GroupModule.class, "flush-accounts.sh");

    /** The operation named in the error message "only root may …". */
    static final String ROOT = "change users and groups";

    /**
     * The observed state of a group.
     *
     * @param gid empty if the group does not exist
     * @param members the users who have it as a supplementary group
     * @param first a user whose primary group it is; such a group cannot be removed
     */
    public record Group(boolean root, Optional<Long> gid, String members, Optional<String> first) {}

    /** Records that a planned action creates or modifies a group, so that later tasks can assume the group exists. */
    public record GroupCreated(String name) implements Effect {}

    public static final ModuleSpec<GroupArguments> SPEC = ModuleSpec.of("group", GroupArguments.class, """
        Creates, changes or removes a local group. Changing the GID does not update \
        existing files.\
        """, """
        - name: Create the application group
          group:
            name: app
            system: true
          become: true
        """)
            .results(
                    Outputs.text("name", "The group's name."),
                    Outputs.integer("gid", "The GID; -1 if the group does not exist."));

    @Override
    public ModuleSpec<GroupArguments> spec() {
        return SPEC;
    }

    /** {@code getent} exits with status 2 if there is no such entry (getent(1)). */
    @Override
    public ObservationMethod<Group> observe(ModuleCall<GroupArguments> call) {
        return new ObservationMethod.Scripted<>(
                ScriptFactory.reading("""
                    # A group, and whose first one it is
                    echo "me=$(id -u)"
                    l=$(getent group "$1"); rc=$?
                    [ $rc != 2 ] || exit 0
                    [ $rc = 0 ] || exit $rc
                    echo "group=$l"
                    l=${l#*:*:} gid=${l%%:*}
                    while IFS=: read -r u _ _ g _; do
                      [ "$g" != "$gid" ] || { echo "first=$u"; break; }
                    done < /etc/passwd
                    """, call.args().name()), GroupModule::read);
    }

    private static Group read(ScriptResult reply) throws Failure {
        Map<String, String> output = ScriptFactory.parseOutput(reply, "cannot list the host's groups");
        String[] fields = output.getOrDefault("group", ":::").split(":", 4);
        return new Group(
                output.getOrDefault("me", "").equals("0"),
                Optional.of(fields[2]).filter(gid -> !gid.isEmpty()).map(Long::parseLong),
                fields[3],
                Optional.ofNullable(output.get("first")));
    }

    /**
     * Creating a group affects later tasks: those that assign files to the group cannot be planned until it exists.
     */
    @Override
    public boolean changesAnything(ModuleCall<GroupArguments> call, List<Act> acts) {
        return acts.getFirst().kind() == Act.Kind.CREATE;
    }

    @Override
    public List<String> removals(ModuleCall<GroupArguments> call) {
        return call.args().state() == GroupArguments.State.ABSENT
                ? List.of("group " + call.args().name())
                : List.of();
    }

    @Override
    public Change<Group> diff(Group state, ModuleCall<GroupArguments> call) {
        GroupArguments args = call.args();
        String name = args.name();
        boolean wanted = args.state() == GroupArguments.State.PRESENT;
        if (wanted
                ? state.gid().isPresent() && args.gid().or(state::gid).equals(state.gid())
                : state.gid().isEmpty()) {
            return new Change.None<>();
        }
        if (!state.root()) {
            return ScriptFactory.onlyRoot(ROOT);
        }
        if (!wanted) {
            return state.first().isPresent()
                    ? new Change.Blocked<>(
                            name + " is the primary group of user "
                                    + state.first().get(),
                            "change that user's `group`, or remove the user, in an earlier task",
                            Change.Lifted.BY_ACTS)
                    : change(
                            Act.Kind.REMOVE,
                            call,
                            "gid " + state.gid().orElseThrow(),
                            new Group(true, Optional.empty(), "", Optional.empty()),
                            ScriptFactory.step(FLUSH + "groupdel \"$1\"", name));
        }
        Group promised = new Group(true, args.gid().or(state::gid), state.members(), state.first());
        if (state.gid().isPresent()) {
            return change(
                    Act.Kind.CHANGE,
                    call,
                    "gid " + state.gid().get() + " → " + args.gid().orElseThrow(),
                    promised,
                    ScriptFactory.step(
                            FLUSH + "groupmod -g \"$2\" \"$1\"",
                            name,
                            Long.toString(args.gid().orElseThrow())));
        }
        return change(
                Act.Kind.CREATE,
                call,
                args.gid().map(g -> "new, gid " + g).orElse("new"),
                promised,
                ScriptFactory.step(
                        FLUSH + "groupadd ${2:+-g \"$2\"} $3 \"$1\"",
                        name,
                        args.gid().map(gid -> Long.toString(gid)).orElse(""),
                        args.system() ? "-r" : ""));
    }

    private static Change<Group> change(
            Act.Kind kind, ModuleCall<GroupArguments> call, String what, Group then, Step step) {
        String name = call.args().name();
        Act act = Act.quiet(kind, "group " + name, what, step)
                .withEffects(kind == Act.Kind.REMOVE ? List.of() : List.of(new GroupCreated(name)));
        if (kind == Act.Kind.CREATE) {
            act = act.withAddedEffects(List.of(new PlannedAccount(PlannedAccount.Kind.GROUP, name, then.gid())));
        }
        return new Change.Some<>(
                List.of(act), then, then.gid().isEmpty() && kind == Act.Kind.CREATE ? Set.of("gid") : Set.of());
    }

    /**
     * Returns the rollback. A newly created group is deleted only after services are rolled back, because a process
     * started by a later task may still use the group.
     */
    @Override
    public Undo undo(Group before, ModuleCall<GroupArguments> call, Change.Some<Group> change) {
        String name = call.args().name();
        if (before.gid().isEmpty()) {
            return new Undo.Steps(List.of(), List.of(PathChangeSteps.run(FLUSH + UserUndo.OWNERSHIP + """
                            gid=$(getent group "$1" | cut -d : -f 3)
                            [ -n "$gid" ] || exit 0
                            if cut -d : -f 4 /etc/passwd | grep -qx "$gid" || owns_files -group "$1"; then
                              report kept "group $1"
                            else
                              groupdel "$1"
                            fi
                            """, name)));
        }
        return new Undo.Steps(List.of(
                ScriptFactory.step(FLUSH + """
                    if getent group "$1" > /dev/null; then groupmod -g "$2" "$1"
                    else groupadd -g "$2" "$1" && gpasswd -M "$3" "$1"
                    fi
                    """, name, Long.toString(before.gid().get()), before.members())));
    }

    @Override
    public Value.MapValue result(Group state, ModuleCall<GroupArguments> call) {
        return new ResultBuilder()
                .put("name", call.args().name())
                .put("gid", state.gid().orElse(-1L))
                .fields();
    }
}
