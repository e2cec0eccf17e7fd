package dev.rappel.modules.file.path;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.value.FileMode;
import dev.rappel.modules.file.FileArguments;
import dev.rappel.modules.file.FileModule;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The rights of a user once root has done the acts of earlier tasks. */
final class PathPredictionTest {
    private static final PathState.Account ROOT = new PathState.Account(0, 0, "root", "root");
    private static final PathState.Account DEPLOY = new PathState.Account(1000, 1000, "deploy", "deploy");
    private static final PathEntry.Owned ROOTS = new PathEntry.Owned(0, 0, "root", "root", 0755);

    private final FileModule file = new FileModule();

    /** A task of root's that gives a folder to deploy, or lets everybody write. */
    private List<Act> directory(String path, PathEntry there, String above, Optional<String> owner, String mode) {
        ModuleCall<FileArguments> call = ModuleCall.of(new FileArguments(
                path,
                Optional.of(FileArguments.State.DIRECTORY),
                Optional.empty(),
                owner,
                Optional.empty(),
                FileMode.parse(mode),
                false,
                false,
                true,
                Optional.empty(),
                Optional.empty()));
        PathState state = state(path, there, above, ROOT, owner.map(_ -> DEPLOY));
        return ((Change.Some<PathState>) file.diff(state, call)).acts();
    }

    private static PathState state(
            String path, PathEntry there, String above, PathState.Account me, Optional<PathState.Account> owner) {
        return new PathState(
                Optional.of(new HostPath(path)),
                there,
                new NearestParent(
                        new HostPath(above),
                        true,
                        me.isRoot(),
                        false,
                        Optional.empty(),
                        false,
                        OptionalLong.empty(),
                        Optional.empty(),
                        false),
                me,
                owner,
                Optional.empty(),
                List.of(),
                false,
                false,
                Optional.empty(),
                "");
    }

    /** Whether deploy may make a folder there after these acts. */
    private boolean mayMake(String path, String above, List<Act> earlier) {
        ModuleCall<FileArguments> call = ModuleCall.of(new FileArguments(
                path,
                Optional.of(FileArguments.State.DIRECTORY),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false,
                false,
                true,
                Optional.empty(),
                Optional.empty()));
        PathState state = state(path, new PathEntry.Absent(), above, DEPLOY, Optional.empty());
        return file.diff(file.predict(state, call, earlier), call) instanceof Change.Some;
    }

    @Test
    void who_is_given_a_folder_may_write_there() {
        PathEntry roots = new PathEntry.Directory(ROOTS);
        List<Act> given = directory("/srv/app", roots, "/srv", Optional.of("deploy"), "0755");
        assertThat(mayMake("/srv/app/a", "/srv/app", List.of())).isFalse();
        assertThat(mayMake("/srv/app/a", "/srv/app", given)).isTrue();
        assertThat(mayMake("/srv/b", "/srv", given)).isFalse();
        List<Act> open = directory("/srv/app", roots, "/srv", Optional.empty(), "1777");
        assertThat(mayMake("/srv/app/a", "/srv/app", open)).isTrue();
    }

    @Test
    void the_folders_above_a_new_one_are_its_owners_too() {
        List<Act> made = directory("/srv/app/a", new PathEntry.Absent(), "/srv", Optional.of("deploy"), "0750");
        assertThat(mayMake("/srv/app/a/b", "/srv", made)).isTrue();
        assertThat(mayMake("/srv/app/b/c", "/srv", made)).isTrue();
        assertThat(mayMake("/srv/c", "/srv", made)).isFalse();
        List<Act> roots = directory("/srv/app/a", new PathEntry.Absent(), "/srv", Optional.empty(), "");
        assertThat(mayMake("/srv/app/b", "/srv", roots)).isFalse();
    }

    @Test
    void what_a_folder_will_hold_is_known_only_once_earlier_tasks_have_filled_it() {
        ModuleCall<FileArguments> call = ModuleCall.of(new FileArguments(
                "/srv/app",
                Optional.of(FileArguments.State.DIRECTORY),
                Optional.empty(),
                Optional.of("deploy"),
                Optional.empty(),
                Optional.empty(),
                true,
                false,
                true,
                Optional.empty(),
                Optional.empty()));
        PathState there = state("/srv/app", new PathEntry.Directory(ROOTS), "/srv", ROOT, Optional.of(DEPLOY));
        assertThat(recursed(there, call, "/srv/app/f")).isInstanceOf(Change.Blocked.class);
        assertThat(recursed(there, call, "tar")).isInstanceOf(Change.Blocked.class);
        assertThat(recursed(there, call, "/srv/app2")).isInstanceOf(Change.Some.class);
    }

    private Change<PathState> recursed(PathState there, ModuleCall<FileArguments> call, String subject) {
        List<Act> earlier = List.of(Act.quiet(Act.Kind.CREATE, subject, "new"));
        return file.diff(file.predict(there, call, earlier), call);
    }
}
