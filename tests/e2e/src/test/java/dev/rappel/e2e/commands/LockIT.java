package dev.rappel.e2e.commands;

import static dev.rappel.testkit.ExitCodes.LOCKED;
import static dev.rappel.testkit.ExitCodes.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.host.HostFault;
import dev.rappel.lab.host.HostFaults;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two runs at once on one host, and a run that is killed. */
@LabTest
@Tag("commands")
final class LockIT {
    @TempDir
    private static Path directory;

    private static Site site;

    @BeforeAll
    static void up() throws Exception {
        site = Site.up(LabName.of("lock"), 2, directory);
        site.write("long.yml", """
            - hosts: host1
              become: true
              tasks:
                - name: Mark
                  copy: {content: "first\\n", dest: /srv/mark}
                - name: Long work
                  command: sleep 120
            """);
        site.write("quick.yml", """
            - hosts: all
              become: true
              tasks:
                - name: Mark
                  copy: {content: "second\\n", dest: /srv/second}
            """);
    }

    @AfterAll
    static void down() throws Exception {
        site.down();
    }

    @BeforeEach
    void clean() throws Exception {
        site.reset();
        String state = directory.resolve("state").toString();
        assertThat(LocalCommand.of(List.of("rm", "-rf", state)).run().ok()).isTrue();
    }

    private static Process longRun(Path output) throws Exception {
        return longRun(output, "long.yml");
    }

    private static Process longRun(Path output, String... arguments) throws Exception {
        Process run = site.started(
                output,
                Stream.concat(Stream.of("run", "--yes", "-i", "hosts.yml"), Stream.of(arguments))
                        .toArray(String[]::new));
        while (site.on("host1", "pgrep -x sleep").isBlank()) {
            assertThat(run.isAlive()).as(Files.readString(output)).isTrue();
            TimeUnit.MILLISECONDS.sleep(30);
        }
        return run;
    }

    private static LocalCommand.Result quick() throws Exception {
        return site.rappel("run", "--yes", "quick.yml", "-i", "hosts.yml").run();
    }

    @Test
    void a_second_run_reports_the_lock_holder_and_touches_nothing() throws Exception {
        Process first = longRun(directory.resolve("first.txt"));
        String holder = site.lastRun().getFileName().toString();
        try {
            LocalCommand.Result second = quick();

            assertThat(second.status()).as(second.out() + second.err()).isEqualTo(LOCKED);
            assertThat(second.out())
                    .contains("another run is in progress on host1")
                    .contains("run " + holder + ", process " + first.pid())
                    .containsPattern("since 20\\d\\d-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d UTC")
                    .contains(
                            "wait for it to finish", "ops@" + site.host("host1").address() + " kill ")
                    .contains("- host2  untouched");
            assertThat(site.on("host1", "ls /srv")).isEqualTo("mark\n");
            assertThat(site.on("host2", "ls /srv")).isEmpty();
        } finally {
            first.destroyForcibly().waitFor();
        }
        assertThat(site.rappel("resume").run().out()).contains("resuming " + holder);
    }

    @Test
    @Tag("slow")
    void a_silent_run_loses_its_lock_and_changes_nothing_afterwards() throws Exception {
        site.write("held.yml", """
            - hosts: host1
              become: true
              tasks:
                - {name: Long work, command: sleep 120}
                - {name: Late, copy: {content: late, dest: /srv/late}}
            """);
        Path output = directory.resolve("silent.txt");
        Process first = longRun(output, "held.yml", "--lock-timeout", "5s");
        try {
            TimeUnit.SECONDS.sleep(6);
            assertThat(quick().out()).contains("it expires 5s after its last heartbeat");

            LocalCommand.of("kill", "-STOP", Long.toString(first.pid())).expect();
            while (!site.on("host1", "pgrep -f 'rappel-loc[k]-'").isBlank()) {
                TimeUnit.MILLISECONDS.sleep(200);
            }
            assertThat(quick().status()).isZero();
            assertThat(site.on("host1", "pgrep -x sleep")).isBlank();

            LocalCommand.of("kill", "-CONT", Long.toString(first.pid())).expect();
            assertThat(first.waitFor()).isNotZero();
            assertThat(output).content().contains("the lock on host1 has expired");
            assertThat(site.on("host1", "ls /srv")).isEqualTo("second\n");
        } finally {
            first.destroyForcibly().waitFor();
        }
    }

    @Test
    @Tag("slow")
    void a_run_that_is_killed_frees_its_hosts_at_once_and_its_journal_is_read_up_to_the_last_whole_line()
            throws Exception {
        Process first = longRun(directory.resolve("killed.txt"));
        Path journal = site.lastRun().resolve("journal.jsonl");

        first.destroyForcibly().waitFor();
        // The next one begins while the first one's command is still running on the host.
        LocalCommand.Result second = quick();

        assertThat(second.status()).as(second.out() + second.err()).isZero();
        assertThat(site.on("host1", "cat /srv/second")).isEqualTo("second\n");

        List<Event> whole = JournalReader.read(journal);
        assertThat(whole.getLast()).isInstanceOf(Event.ActStarted.class);
        assertThat(whole)
                .hasAtLeastOneElementOfType(Event.ChangeStarted.class)
                .hasAtLeastOneElementOfType(Event.ActEnded.class);
        // What kill -9 leaves of a line that was being written.
        Files.writeString(journal, "{\"seq\":" + (whole.size() + 1) + ",\"at\":\"2026-", StandardOpenOption.APPEND);
        assertThat(JournalReader.read(journal)).hasSameSizeAs(whole);
    }

    /** The host does not hear of the end, and would wait for a minute or two. */
    @Test
    @Tag("slow")
    void the_lock_of_a_run_that_ended_while_the_network_was_down_is_taken_over() throws Exception {
        Process first = longRun(directory.resolve("away.txt"));
        HostFault away = new HostFault.CutOff();
        HostFaults.inject(site.host("host1"), away);
        try {
            first.destroyForcibly().waitFor();
            // Longer pauses between what this machine's kernel still sends about it.
            TimeUnit.SECONDS.sleep(7);
        } finally {
            HostFaults.undo(site.host("host1"), away);
        }
        LocalCommand.Result second = quick();
        assertThat(second.status()).as(second.out() + second.err()).isZero();
        assertThat(site.on("host1", "pgrep -x sleep || echo none")).isEqualTo("none\n");
    }

    @Test
    void a_killed_run_is_reported_by_status_and_completed_by_resume() throws Exception {
        site.write("steps.yml", """
            - hosts: host1
              become: true
              tasks:
                - name: First
                  copy: {content: "first\\n", dest: /srv/first}
                - name: Wait
                  command: {argv: [sh, -c, 'until [ -e /srv/go ]; do sleep 0.2; done']}
                - name: Last
                  copy: {content: "{{word}}\\n", dest: /srv/last}
            """);
        Path output = directory.resolve("steps.txt");
        Process first = site.started(output, "run", "-y", "steps.yml", "-i", "hosts.yml", "-e", "word=said");
        while (site.on("host1", "pgrep -x sleep").isBlank()) {
            assertThat(first.isAlive()).as(Files.readString(output)).isTrue();
            TimeUnit.MILLISECONDS.sleep(30);
        }
        assertThat(site.rappel("status").run().out())
                .contains("~ host1  started, not finished   1 changed", "now: host1  \"Wait\": sh")
                .contains("process " + first.pid(), "Running.");
        LocalCommand.Result early = site.rappel("resume", "-y").run();
        assertThat(early.status()).as(early.out() + early.err()).isEqualTo(LOCKED);

        first.destroyForcibly().waitFor();

        assertThat(site.rappel("status").run().out())
                .contains("the run was interrupted", "host1  \"Wait\": sh", "rappel resume 20");
        String _ = site.on("host1", "touch /srv/go");
        assertThat(site.rappel("resume", "-y").run().status()).isEqualTo(REFUSED);
        LocalCommand.Result resumed =
                site.rappel("resume", "-y", "--accept", "repeated-command").run();
        assertThat(resumed.status()).as(resumed.out() + resumed.err()).isZero();
        assertThat(resumed.out()).contains("2 changed, 1 unchanged");
        assertThat(site.on("host1", "cat /srv/last")).isEqualTo("said\n");

        assertThat(site.rappel("status").run().out()).contains("Done. 1 host", "  started 20", "  resumed 20");
        LocalCommand.Result late = site.rappel("resume", "-y").run();
        assertThat(late.err()).contains("no run to resume");
        assertThat(late.status()).isEqualTo(REFUSED);
    }

    @Test
    @Tag("slow")
    void two_names_of_one_machine_do_not_lock_each_other_out_and_keep_others_away() throws Exception {
        site.write(
                "names.yml",
                site.inventory()
                        + "    again: {ansible_host: "
                        + site.host("host1").address()
                        + "}\n");
        site.write("named.yml", """
            - hosts: [host1, again]
              become: true
              tasks:
                - copy: {content: "here\\n", dest: "/srv/{{inventory_hostname}}"}
                - command: {argv: [sh, -c, 'until [ -e /srv/go ]; do sleep 0.2; done']}
            """);
        Path output = directory.resolve("names.txt");
        Process both = site.started(output, "run", "--yes", "named.yml", "-i", "names.yml");
        while (site.on("host1", "pgrep -x sleep").isBlank()) {
            assertThat(both.isAlive()).as(Files.readString(output)).isTrue();
            TimeUnit.MILLISECONDS.sleep(30);
        }
        assertThat(quick().status()).isEqualTo(LOCKED);
        String _ = site.on("host1", "touch /srv/go");
        assertThat(both.waitFor()).as(Files.readString(output)).isZero();
        assertThat(site.on("host1", "ls /srv")).isEqualTo("again\ngo\nhost1\n");
    }
}
