package dev.rappel.e2e.etcd.maintenance;

import static dev.rappel.e2e.etcd.Operator.exec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.Command;
import dev.rappel.e2e.etcd.FaultMoment;
import dev.rappel.e2e.etcd.FaultedRun;
import dev.rappel.e2e.etcd.TestRoll;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.host.HostOptions;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** logind delays every reboot for an inhibitor, as it does for a kubelet. The member serves meanwhile. */
@LabTest
@Tag("maintenance")
@Tag("slow")
final class DelayedRebootIT {
    /** Also appends a line to a file at each boot. */
    private static final String INHIBITOR = """
        mkdir -p /etc/systemd/logind.conf.d
        printf '%s\\n' [Login] InhibitDelayMaxSec=60 >/etc/systemd/logind.conf.d/delay.conf
        printf '%s\\n' [Unit] After=systemd-logind.service [Service] 'ExecStartPre=/bin/sh -c "echo >>/var/tmp/boots"' \\
            'ExecStart=/usr/bin/systemd-inhibit --what=shutdown --mode=delay sleep infinity' \\
            [Install] WantedBy=multi-user.target >/etc/systemd/system/inhibitor.service
        systemctl unmask systemd-logind; systemctl start dbus; systemctl restart systemd-logind
        systemctl enable --now inhibitor
        """;

    private static final String AWAIT_DELAY = """
        timeout 120 sh -c 'until busctl get-property org.freedesktop.login1 /org/freedesktop/login1 \\
            org.freedesktop.login1.Manager PreparingForShutdown | grep -q true; do sleep 0.5; done'
        """;

    private static final String PLAYBOOK = "etcd-reboot-hosts.yml";
    private static final String COMMAND = "command: {cmd: systemctl reboot}";
    private static final String MODULE = "reboot: {}";
    private static final String RESTART = "systemd: {name: etcd, state: restarted}";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private static TestSite site;
    private static TestRoll roll;

    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong mostDown = new AtomicLong();
    private final List<FaultedRun> runs = new ArrayList<>();

    @BeforeAll
    static void up() throws Exception {
        site = TestSite.up(LabName.of("inhibitor"), 3, HostOptions.standard());
        roll = site.cluster(ClusterSpec.of(3, TestSite.NEW).style(ConfigStyle.ENV));
        for (String host : roll.hosts()) {
            exec(roll, host, INHIBITOR);
        }
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void watchMembers() throws Exception {
        List<String> addresses = new ArrayList<>();
        for (String host : roll.hosts()) {
            exec(roll, host, ": >/var/tmp/boots; systemctl start etcd");
            addresses.add(roll.host(host).address());
        }
        roll.lead("etcd3");
        Runnable sample = () -> mostDown.accumulateAndGet(
                addresses.stream().filter(DelayedRebootIT::isDown).count(), Math::max);
        var _ = sampler.scheduleWithFixedDelay(sample, 0, 200, TimeUnit.MILLISECONDS);
    }

    private static boolean isDown(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, 2379), (int) CONNECT_TIMEOUT.toMillis());
            return false;
        } catch (IOException refused) {
            return true;
        }
    }

    @AfterEach
    void noTwoMembersWereDownTogether() {
        runs.forEach(FaultedRun::kill);
        sampler.close();
        assertThat(mostDown).hasValueLessThan(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {COMMAND, MODULE, PLAYBOOK})
    void a_second_run_waits_for_the_reboot_of_a_killed_run_and_resume_does_not_repeat_it(String task) throws Exception {
        Path directory = directory();
        FaultedRun killed = start(directory, task, "all");
        killDuringDelay(killed);

        FaultedRun second = start(directory(), RESTART, "etcd2");

        assertWaitsFor(second, "etcd1 is rebooting");
        assertSucceeds(second);
        assertThat(boots()).containsExactly(1, 0, 0);
        assertSucceeds(start(directory, List.of("resume", "-y")));
        assertThat(boots()).containsExactly(1, 1, 1);
    }

    @Test
    void resume_during_the_delay_waits_for_the_reboot() throws Exception {
        Path directory = directory();
        killDuringDelay(start(directory, "reboot: {test_command: touch /run/tested}", "etcd1"));

        assertSucceeds(start(directory, List.of("resume", "-y")));

        assertThat(boots()).containsExactly(1, 0, 0);
        exec(roll, "etcd1", "test -e /run/tested");
    }

    @Test
    void no_run_relies_on_a_member_that_returns_during_the_delay_of_its_reboot() throws Exception {
        exec(roll, "etcd1", "systemctl stop etcd");
        FaultedRun repair = start(directory(), COMMAND, "etcd1");
        exec(roll, "etcd1", AWAIT_DELAY + "systemctl start etcd");

        FaultedRun second = start(directory(), RESTART, "etcd2");

        assertWaitsFor(second, " is reserved by ");
        assertSucceeds(second);
        assertThat(boots()).containsExactly(1, 0, 0);
        assertSucceeds(repair);
    }

    @Test
    void a_run_waits_for_a_reboot_that_somebody_else_has_requested() throws Exception {
        exec(roll, "etcd1", "systemctl reboot");

        FaultedRun run = start(directory(), RESTART, "etcd2");

        assertWaitsFor(run, "etcd1 is shutting down");
        assertSucceeds(run);
        assertThat(boots()).containsExactly(1, 0, 0);
    }

    @Test
    void a_repair_does_not_wait_for_the_run_that_waits_for_its_member() throws Exception {
        String gated = "shell: {cmd: 'touch /run/ready; until rm /run/go; do sleep 0.5; done', disrupts: none}, ";
        FaultedRun holder = start(directory(), gated + RESTART, "etcd2");
        exec(roll, "etcd2", "timeout 60 sh -c 'until rm /run/ready; do sleep 0.5; done'");
        exec(roll, "etcd1", "systemctl stop etcd");
        exec(roll, "etcd2", "touch /run/go");
        assertWaitsFor(holder, "waiting for the other members");

        FaultedRun repair = start(directory(), "shell: {cmd: systemctl restart etcd, disrupts: etcd}", "etcd1");

        assertSucceeds(repair);
        assertThat(repair.events()).noneMatch(event -> mentions(event, "waiting for the reservation"));
        assertSucceeds(holder);
    }

    @Test
    void a_run_warns_of_claims_that_logind_would_delete_after_a_kill() throws Exception {
        exec(roll, "etcd1", "chmod 755 /run/lock");
        try {
            FaultedRun run = start(directory(), RESTART, "etcd2");

            assertSucceeds(run);
            assertThat(run.events()).anyMatch(event -> mentions(event, "logind deletes its reservation on etcd1;"));
        } finally {
            exec(roll, "etcd1", "chmod 1777 /run/lock");
        }
    }

    private static void killDuringDelay(FaultedRun run) throws Exception {
        exec(roll, "etcd1", AWAIT_DELAY);
        run.kill();
        assertThat(run.end()).isNotZero();
    }

    private static void assertWaitsFor(FaultedRun run, String text) throws Exception {
        assertThat(run.await(event -> mentions(event, text), 1))
                .as(() -> run.events().toString())
                .isPresent();
    }

    private static boolean mentions(JsonNode event, String text) {
        return event.toString().contains(text);
    }

    private static void assertSucceeds(FaultedRun run) throws Exception {
        assertThat(run.end()).as(() -> run.events().toString()).isZero();
    }

    private static List<Integer> boots() throws Exception {
        List<Integer> boots = new ArrayList<>();
        for (String host : roll.hosts()) {
            boots.add(Integer.parseInt(exec(roll, host, "wc -l </var/tmp/boots")));
        }
        return boots;
    }

    private static Path directory() throws IOException {
        return Files.createTempDirectory(roll.directory(), "run");
    }

    private FaultedRun start(Path directory, String tasks, String limit) throws Exception {
        List<String> arguments = new ArrayList<>(
                List.of("run", "-y", "-l", limit, "-i", roll.inventory().toString()));
        if (tasks.equals(PLAYBOOK)) {
            arguments.add(Command.PLAYBOOKS.resolve(PLAYBOOK).toString());
            arguments.addAll(List.of("-e", "etcd_reboot_only_if_needed=false", "-e", "etcd_update_packages=false"));
        } else {
            String play = "[{hosts: etcd, become: true, vars: {etcd_quorum_timeout: 5m}, tasks: [" + tasks + "]}]";
            arguments.add(Files.writeString(directory.resolve("play.yml"), play).toString());
        }
        return start(directory, arguments);
    }

    private FaultedRun start(Path directory, List<String> arguments) throws Exception {
        Path errors = directory.resolve("errors");
        FaultedRun run = FaultedRun.start(directory, directory.resolve("state"), errors, arguments);
        runs.add(run);
        assertThat(run.await(event -> FaultMoment.is(event, "run_started"), 1))
                .as("%s%s", run.events(), Files.readString(errors))
                .isPresent();
        return run;
    }
}
