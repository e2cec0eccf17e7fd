package dev.rappel.e2e.etcd.runs;

import static dev.rappel.e2e.etcd.ChangeWindowServices.AFTER;
import static dev.rappel.e2e.etcd.ChangeWindowServices.AUTHOR;
import static dev.rappel.e2e.etcd.ChangeWindowServices.BEFORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.ChangeWindowServices;
import dev.rappel.e2e.etcd.ChangeWindowServices.Silence;
import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.KeyFormat;
import dev.rappel.lab.cluster.TlsMode;
import dev.rappel.lab.load.LoadClient;
import dev.rappel.lab.load.LoadReport;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The task files of the example {@code change-window}, with a real Alertmanager and HAProxy. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("maintenance")
@Tag("slow")
final class ChangeWindowIT {
    private static final String SILENCE = "import_tasks: " + BEFORE;
    private static final String RESTART = "{name: Restart etcd, systemd: {name: etcd, state: restarted}}";
    private static final String CLEAN_UP = "import_tasks: " + AFTER;
    private static final Silence OWN = new Silence("etcd1", AUTHOR);
    private static final Silence COLLEAGUES = new Silence("etcd1", "a colleague");

    private static TestRoll roll;
    private ChangeWindowServices services;

    @BeforeAll
    static void up(TestSite site) throws Exception {
        roll = site.cluster(ClusterSpec.of(3, TestSite.OLD).tls(TlsMode.mutual(KeyFormat.PKCS8)));
    }

    @BeforeEach
    void start() throws Exception {
        services = ChangeWindowServices.start(roll);
        services.add(COLLEAGUES);
    }

    @AfterEach
    void stop() {
        services.close();
    }

    private static Path playbook(String hosts, String... tasks) throws Exception {
        return roll.written(
                "window.yml",
                "- hosts: " + hosts + "\n  become: true\n  serial: 1\n  tasks:\n    - " + String.join("\n    - ", tasks)
                        + "\n");
    }

    private LocalCommand.Result rappel(String verb, Path playbook, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of(verb, playbook.toString()));
        arguments.addAll(List.of(
                "-i", roll.inventory().toString(), "-i", services.inventory().toString()));
        arguments.addAll(List.of(options));
        return new Command(roll.directory()).run(arguments);
    }

    private static void assertSucceeds(LocalCommand.Result result) {
        assertThat(result.status()).as(result.out() + result.err()).isZero();
    }

    private static void assertFails(LocalCommand.Result result, String message) {
        assertThat(result.status()).isNotZero();
        assertThat(result.out() + result.err()).contains(message);
    }

    private void assertNothingIsLeft() throws Exception {
        assertThat(services.silences()).containsExactly(COLLEAGUES);
        assertThat(services.drainedServers()).isEmpty();
    }

    @Test
    void a_saved_plan_silences_and_drains_each_member_for_its_restart() throws Exception {
        assertSucceeds(rappel("plan", playbook("etcd", SILENCE, RESTART, CLEAN_UP), "--out", "plan.json"));
        assertNothingIsLeft();

        LoadReport report;
        try (LoadClient client =
                LoadClient.start(roll.load("window/", services.clientUrl()).perSecond(TestRoll.RATE))) {
            assertSucceeds(roll.runSaved("plan.json"));
            report = client.stop();
        }

        assertThat(report.verdict()).as(report.text()).isEqualTo(LoadReport.Verdict.KEPT);
        assertNothingIsLeft();
        assertThat(services.expiredSilences())
                .containsExactlyInAnyOrderElementsOf(roll.hosts().stream()
                        .map(host -> new Silence(host, AUTHOR))
                        .toList());
    }

    @Test
    void a_resumed_run_removes_the_silences_of_all_earlier_attempts() throws Exception {
        assertSucceeds(rappel("run", playbook("etcd1", SILENCE), "-y"));
        assertThat(services.silences()).containsExactlyInAnyOrder(COLLEAGUES, OWN);
        assertThat(services.drainedServers()).containsExactly("etcd1");

        roll.killAt(
                "act_started.*Drain the server",
                playbook("etcd1", SILENCE, RESTART, CLEAN_UP),
                "-i",
                services.inventory().toString());
        assertThat(services.silences()).containsExactlyInAnyOrder(COLLEAGUES, OWN, OWN);
        assertSucceeds(roll.resume());
        assertNothingIsLeft();

        assertSucceeds(rappel("run", playbook("etcd1", CLEAN_UP), "-y"));
        assertNothingIsLeft();
    }

    @Test
    void a_server_that_haproxy_does_not_know_fails_both_files_and_leaves_no_silence() throws Exception {
        String unknown = "haproxy_server=etcd/unknown";
        assertFails(rappel("run", playbook("etcd1", SILENCE), "-y", "-e", unknown), "No such server");
        assertThat(services.silences()).contains(OWN);

        assertFails(rappel("run", playbook("etcd1", CLEAN_UP), "-y", "-e", unknown), "No such server");
        assertNothingIsLeft();
    }

    @Test
    void without_haproxy_the_silence_is_removed_and_a_resumed_run_enables_the_server() throws Exception {
        assertSucceeds(rappel("run", playbook("etcd1", SILENCE), "-y"));
        Path outage = roll.written("outage", "");
        Path inventory = services.inventory();
        Files.writeString(
                inventory,
                Files.readString(inventory)
                        .replace("[socat,", "[sh, -c, 'test ! -e \"$0\" && \"$@\"', " + outage + ", socat,"));

        assertFails(rappel("run", playbook("etcd1", CLEAN_UP), "-y"), "Retry enabling the server");
        assertThat(services.silences()).containsExactly(COLLEAGUES);
        assertThat(services.drainedServers()).containsExactly("etcd1");

        Files.delete(outage);
        assertSucceeds(roll.resume());
        assertNothingIsLeft();
    }
}
