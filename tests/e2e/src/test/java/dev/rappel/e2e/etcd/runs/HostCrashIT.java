package dev.rappel.e2e.etcd.runs;

import static dev.rappel.e2e.etcd.Operator.exec;
import static dev.rappel.testkit.ExitCodes.NEEDS_ATTENTION;
import static dev.rappel.testkit.ExitCodes.ROLLED_BACK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.Operator;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service starts without Rappel, between an edit and its restart or during the rollback. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class HostCrashIT {
    private static final String HOST = "etcd1";

    /** Each service copies its configuration to {@code /run} when it starts. Only the command of one names the file. */
    private static final String SERVICES = """
            echo old >/etc/app.conf
            printf '#!/bin/sh\\ncat /etc/app.conf >/run/$1.loaded\\nexec sleep infinity\\n' >/usr/local/bin/app
            chmod 755 /usr/local/bin/app
            for name in planned 'naming --config=/etc/app.conf' bystander; do
              printf '[Service]\\nExecStart=/usr/local/bin/app %s\\nRestart=always\\n[Install]\\nWantedBy=multi-user.target\\n' \\
                "$name" >/etc/systemd/system/${name%% *}.service
            done
            sed -i '1a ExecReload=/bin/cp /etc/app.conf /run/planned.loaded' /etc/systemd/system/planned.service
            systemctl enable --now planned naming bystander
            """;

    private static final String EDIT = "{copy: {content: new, dest: /etc/app.conf}}";
    private static final String WAIT = "{name: Wait, wait_for: {path: /etc/go, timeout: 240}}";
    private static final String FAIL = "{wait_for: {path: /etc/fixed, timeout: 1}}";
    private static final String RESTART = "{systemd: {name: planned, state: restarted}}";
    private static final String LOADED =
            "for name in planned naming bystander; do echo $(cat /run/$name.loaded); done | xargs";

    @AfterEach
    void cleanUp(TestSite site) throws Exception {
        assertThat(site.host(HOST).exec("""
                systemctl disable --now planned naming bystander
                rm -f /etc/go /etc/slow /etc/app.conf /usr/local/sbin/mv /usr/local/sbin/systemctl /run/*.loaded
                """).ok()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_rollback_restarts_the_services_that_have_loaded_the_edit(boolean boots, TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        var run = roll.begin(play(roll, EDIT, WAIT, FAIL, RESTART));
        awaitWait(roll, run);
        if (boots) {
            crash(roll);
        } else {
            exec(roll, HOST, "systemctl kill planned naming bystander");
        }
        roll.until(run, () -> exec(roll, HOST, LOADED).equals("new new new"));
        exec(roll, HOST, "touch /etc/go");

        assertEnds(run.get(), ROLLED_BACK);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("old old new");
        assertThat(run.get().out() + run.get().err()).contains("planned is running", "naming is running");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_process_that_survives_a_failed_stop_is_restarted_only_if_it_has_loaded_the_edit(
            boolean hasLoaded, TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        roll.host(HOST).putText("""
                #!/bin/sh
                case " $* " in *" stop "*) exit 1 ;; esac
                exec /usr/bin/systemctl "$@"
                """, "/usr/local/sbin/systemctl", "0755", "root:root");
        var run = roll.begin(play(roll, EDIT, WAIT, "{systemd: {name: planned, state: stopped}}"));
        awaitWait(roll, run);
        if (hasLoaded) {
            exec(roll, HOST, "systemctl restart planned; until grep -q new /run/planned.loaded; do sleep 0.1; done");
        }
        String invocation = "systemctl show -p InvocationID planned";
        String survivor = exec(roll, HOST, invocation + "; touch /etc/go");

        assertEnds(run.get(), ROLLED_BACK);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("old old old");
        assertThat(exec(roll, HOST, invocation).equals(survivor)).isEqualTo(!hasLoaded);
    }

    @Test
    void a_rollback_restarts_nothing_that_has_not_loaded_the_edit(TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        String invocations = "systemctl show -p InvocationID,StateChangeTimestampMonotonic planned naming";
        String before = exec(roll, HOST, invocations);

        Operator.run(
                roll,
                ROLLED_BACK,
                play(roll, EDIT, "{command: {cmd: systemctl daemon-reload, read_only: true}}", FAIL, RESTART));

        assertThat(exec(roll, HOST, invocations)).isEqualTo(before);
    }

    @Test
    void a_rollback_repeats_a_reload_by_someone_else(TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        var run = roll.begin(play(roll, EDIT, WAIT, FAIL, RESTART));
        awaitWait(roll, run);
        assertThat(exec(roll, HOST, "systemctl reload planned; cat /run/planned.loaded; touch /etc/go"))
                .isEqualTo("new");

        assertEnds(run.get(), ROLLED_BACK);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("old old old");
    }

    @Test
    void a_removal_restarts_a_reader_that_someone_else_has_started(TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        Path play = play(
                roll,
                "{file: {path: /etc/app.conf, state: absent}}",
                "{systemd: {name: planned, state: started, reads: ['/etc/app*.conf']}}");

        Operator.run(roll, 0, play);

        assertThat(exec(roll, HOST, "cat /run/planned.loaded; systemctl restart planned"))
                .isEmpty();
        assertThat(Operator.run(roll, 0, play)).contains("No changes");
    }

    @Test
    void a_start_during_an_undo_needs_a_new_plan(TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        Operator.run(roll, 0, play(roll, EDIT));
        onRenameOf(
                roll,
                "/etc/app.conf",
                "systemctl restart naming; until grep -q new /run/naming.loaded; do sleep 0.1; done; /usr/bin/mv \"$@\"");

        LocalCommand.Result undo = new Command(roll.directory()).run(List.of("undo", "-y"));

        assertEnds(undo, NEEDS_ATTENTION);
        assertThat(undo.out() + undo.err()).contains("naming.service has started during the undo");
        assertEnds(roll.resume(), 0);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("old old old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void no_task_works_on_a_stopped_service_that_a_boot_or_a_person_has_started(boolean boots, TestSite site)
            throws Exception {
        TestRoll roll = withServices(site);
        var run = roll.begin(play(
                roll,
                "{systemd: {name: planned, state: stopped}}",
                WAIT,
                EDIT,
                "{systemd: {name: planned, state: started}}"));
        awaitWait(roll, run);
        if (boots) {
            crash(roll);
        } else {
            exec(roll, HOST, "systemctl start planned");
        }
        exec(roll, HOST, "touch /etc/go");

        assertEnds(run.get(), ROLLED_BACK);
        assertThat(run.get().out() + run.get().err()).contains("planned.service has started again");
        assertEnds(roll.resume(), 0);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("new old old");
    }

    @Test
    void no_command_runs_beside_a_stopped_service_that_a_person_has_started(TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        var run = roll.begin(play(
                roll,
                "{systemd: {name: planned, state: stopped}}",
                WAIT,
                "{shell: echo new >/etc/app.conf}",
                "{systemd: {name: planned, state: started}}"));
        awaitWait(roll, run);
        exec(roll, HOST, "systemctl start planned; touch /etc/go");

        assertThat(run.get().out() + run.get().err()).contains("planned.service has started again");
        assertThat(exec(roll, HOST, "cat /etc/app.conf")).isEqualTo("old");
        assertEnds(roll.resume(), 0);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("new old old");
    }

    @Test
    void a_stop_by_a_command_is_left_to_the_operator_after_a_boot(TestSite site) throws Exception {
        TestRoll roll = withServices(site);
        var run = roll.begin(
                play(roll, "{command: systemctl stop planned}", WAIT, EDIT, "{command: systemctl start planned}"));
        awaitWait(roll, run);
        crash(roll);
        exec(roll, HOST, "touch /etc/go");

        assertThat(run.get().out() + run.get().err()).contains("stop the unit again");
        assertThat(exec(roll, HOST, "systemctl stop planned; cat /etc/app.conf"))
                .isEqualTo("old");
        assertEnds(roll.resume(), 0);
        assertThat(exec(roll, HOST, LOADED)).isEqualTo("new old old");
    }

    @Test
    void a_member_that_has_booted_with_the_new_binary_returns_to_the_old_one(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(3, TestSite.OLD));
        crashAtNewBinary(roll, ROLLED_BACK, TestRoll.DOWN, TestSite.NEW);

        assertThat(roll.versions()).containsEntry(HOST, TestSite.OLD.toString());
        assertEnds(roll.resume(), 0);
        roll.assertAllOn(TestSite.NEW.toString());
    }

    @Test
    void the_data_is_judged_once_the_booted_member_has_loaded_it(TestSite site) throws Exception {
        TestRoll roll = site.cluster(ClusterSpec.of(1, TestSite.NEW));
        exec(roll, HOST, """
                mkdir -p /etc/systemd/system/etcd.service.d
                printf '[Service]\\nExecStartPre=/bin/sh -c "test ! -e /etc/slow || sleep 20"\\n' >/etc/systemd/system/etcd.service.d/slow.conf
                systemctl daemon-reload; systemctl restart etcd; touch /etc/slow
                """);
        String output = crashAtNewBinary(roll, NEEDS_ATTENTION, "etcd-upgrade-3.6-to-3.7.yml", TestSite.OLD);

        assertThat(output).contains("to load its data");
        assertThat(exec(roll, HOST, "rm /etc/slow; etcd --version")).contains(TestSite.OLD.toString());
        assertEnds(roll.resume(), 0);
        roll.assertAllOn(TestSite.OLD.toString());
    }

    private static String crashAtNewBinary(TestRoll roll, int status, String playbook, EtcdVersion target)
            throws Exception {
        onRenameOf(roll, "/usr/local/bin/etcd", "/usr/bin/mv \"$@\"; touch /run/replaced; sleep 600");
        var run = roll.begin(
                Command.PLAYBOOKS.resolve(playbook),
                "-e",
                "etcd_archive=" + roll.site().release(target).archive(),
                "-e",
                "etcd_any_patch=true");
        roll.until(run, () -> roll.host(HOST).exec("test -e /run/replaced").ok());
        crash(roll);
        assertEnds(run.get(), status);
        return run.get().out() + run.get().err();
    }

    /** Runs a script instead of the next {@code mv} to a path. */
    private static void onRenameOf(TestRoll roll, String path, String script) throws Exception {
        roll.host(HOST).putText("""
                #!/bin/sh
                for last do :; done
                [ "$last" = %s ] || exec /usr/bin/mv "$@"
                ln -sf /usr/bin/mv "$0"
                %s
                """.formatted(path, script), "/usr/local/sbin/mv", "0755", "root:root");
    }

    private static TestRoll withServices(TestSite site) throws Exception {
        TestRoll roll = site.emptyHosts(1);
        exec(roll, HOST, SERVICES);
        return roll;
    }

    private static Path play(TestRoll roll, String... tasks) throws IOException {
        return roll.written(
                "play.yml", "- {hosts: %s, become: true, tasks: [%s]}".formatted(HOST, String.join(", ", tasks)));
    }

    private static void awaitWait(TestRoll roll, FutureTask<LocalCommand.Result> run) throws Exception {
        roll.until(run, () -> new Command(roll.directory()).notes().hasStarted("Wait"));
    }

    private static void crash(TestRoll roll) throws Exception {
        LocalCommand.of("docker", "restart", "-t", "0", roll.host(HOST).container())
                .expect();
        roll.host(HOST).awaitSsh(Duration.ofMinutes(2));
    }

    private static void assertEnds(LocalCommand.Result result, int status) {
        assertThat(result.status()).as(result.out() + result.err()).isEqualTo(status);
    }
}
