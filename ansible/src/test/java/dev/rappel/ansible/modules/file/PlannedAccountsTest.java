package dev.rappel.ansible.modules.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rappel.ansible.modules.account.AnsibleUserModule;
import dev.rappel.ansible.modules.file.archive.AnsibleUnarchiveModule;
import dev.rappel.ansible.modules.file.download.AnsibleGetUrlModule;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.plan.allowance.ActSignature;
import dev.rappel.modules.LoopbackServer;
import dev.rappel.modules.account.AnsibleGroupModule;
import dev.rappel.modules.file.ansible.FileModulesFixture;
import dev.rappel.testkit.LocalHost;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plans files for accounts that earlier tasks create. The accounts are only planned, and simulated for the run. */
@Tag("shell")
final class PlannedAccountsTest extends FileModulesFixture {
    private static final String NAME = "rappel-planned";
    private static final String OWNED = ", owner: rappel-planned, group: rappel-planned";

    /** Makes the scripts see the account. */
    private static final String ACCOUNT = """
        id() {
          case $* in
          '-- rappel-planned') echo "uid=4242(rappel-planned) gid=4243(rappel-planned)" ;;
          '-u -- rappel-planned') echo 4242 ;;
          *) command id "$@" ;;
          esac
        }
        getent() { case $* in 'group rappel-planned') echo rappel-planned:x:4243: ;; *) command getent "$@" ;; esac; }
        stat() {
          found=$(command stat "$@") || return
          echo "$found" | sed '/^4242:/s/:UNKNOWN:/:rappel-planned:/; /^[0-9]*:4243:/s/:UNKNOWN$/:rappel-planned/' |
            sed 's/^4243:UNKNOWN$/4243:rappel-planned/'
        }
        """;

    private final AnsibleFileModule file = new AnsibleFileModule();
    private final List<Act> earlier = new ArrayList<>();
    private boolean accountExists;

    private record Task(Module<?, ?> module, String arguments) {}

    @Override
    protected LocalHost host() {
        return new LocalHost(state) {
            @Override
            public ScriptResult run(Script script) throws InterruptedException {
                return super.run(
                        accountExists && script.impact().equals(Script.Impact.NONE)
                                ? new Script(
                                        ACCOUNT + script.text(),
                                        script.parameters(),
                                        script.environment(),
                                        script.deadline())
                                : script);
            }
        };
    }

    @BeforeEach
    void requireRoot() throws Exception {
        assumeTrue(sh("id -u").equals("0"), "only root can plan accounts");
    }

    private void planAccount(String user) throws Exception {
        earlier.addAll(acts(new AnsibleUserModule(), "name: " + NAME + ", " + user, earlier));
    }

    @Test
    void the_run_finds_the_acts_that_were_planned() throws Exception {
        earlier.addAll(acts(new AnsibleGroupModule(), "name: " + NAME, earlier));
        planAccount("group: " + NAME + ", create_home: false");
        sh("echo old > old; echo same > same; mkdir unpacked; tar -cf a.tar old");
        try (LoopbackServer server = new LoopbackServer()) {
            List<Task> tasks = List.of(
                    new Task(file, "path: @/a/b, state: directory, mode: '2750'" + OWNED),
                    new Task(new AnsibleCopyModule(), "dest: @/a/b/inherits, content: x"),
                    new Task(new AnsibleCopyModule(), "dest: @/old, content: x" + OWNED),
                    new Task(new AnsibleTemplateModule(), "src: /t.j2, dest: @/a/t, content: x" + OWNED),
                    new Task(new AnsibleEditModule<>(AnsibleEditModule.LINEINFILE), "path: @/a/t, line: y"),
                    new Task(file, "path: @/same" + OWNED),
                    new Task(file, "path: @/link, src: @/same, state: link, follow: false" + OWNED),
                    new Task(new AnsibleGetUrlModule(), "url: '" + server.serve("/f", "x") + "', dest: @/a/f" + OWNED),
                    new Task(new AnsibleUnarchiveModule(), "src: @/a.tar, dest: @/a/b" + OWNED));
            int accounts = earlier.size();
            for (Task task : tasks) {
                earlier.addAll(acts(task.module(), task.arguments(), earlier));
            }
            List<Act> planned = earlier.subList(accounts, earlier.size());
            assertThat(planned.getFirst().description()).isEqualTo("new directory, 2750, " + NAME + ":" + NAME);

            accountExists = true;
            List<Act> found = new ArrayList<>();
            for (Task task : tasks.subList(0, tasks.size() - 1)) {
                found.addAll(run(task.module(), task.arguments()).acts());
            }
            // The extraction passes names to chown, which does not see the simulated account.
            found.addAll(acts(tasks.getLast().module(), tasks.getLast().arguments(), List.of()));
            assertThat(found.stream().map(ActSignature::of))
                    .containsExactlyElementsOf(
                            planned.stream().map(ActSignature::of).toList());
        }
        assertThat(sh("find a/b a/t a/f old same link -maxdepth 0 -printf '%U:%G\\n' | sort -u"))
                .isEqualTo("4242:4243");
    }

    @Test
    void placeholder_ids_are_never_a_result() throws Exception {
        planAccount("create_home: false");
        String directoryTask = "path: @/a, state: directory" + OWNED;
        Change.Some<?> change = (Change.Some<?>) plan(file, directoryTask, earlier);
        assertThat(change.unknown()).containsExactlyInAnyOrder("uid", "gid");
        earlier.addAll(change.acts());
        assertThat(plan(file, directoryTask, earlier))
                .isInstanceOfSatisfying(
                        Change.Blocked.class,
                        blocked -> assertThat(blocked.lifted()).isEqualTo(Change.Lifted.BY_ACTS));
    }

    @Test
    void an_explicit_id_is_predicted() throws Exception {
        planAccount("uid: 4242, create_home: false");
        String task = "path: @/a, state: directory, owner: " + NAME;
        var change = (Change.Some<PathModule.State<AnsibleFileModule.Target>>) plan(file, task, earlier);
        assertThat(change.unknown()).isEmpty();
        assertThat(text(file.result(change.promised(), call(file, task)), "uid"))
                .isEqualTo("4242");
    }

    @Test
    void a_new_home_an_orphaned_file_and_another_owner_are_not_predicted() throws Exception {
        planAccount("home: @/home");
        sh("touch orphan; chown 4242 orphan");
        for (String task : List.of(
                "path: @/home, state: directory" + OWNED,
                "path: @/home/.bashrc, state: touch" + OWNED,
                "path: @/orphan" + OWNED,
                "path: @/a, state: directory, owner: rappel-other")) {
            assertThat(plan(file, task, earlier)).as(task).isInstanceOf(Change.Blocked.class);
        }
    }
}
