package dev.rappel.cli.ansible;

import static dev.rappel.cli.ansible.FakeCluster.play;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.ExpectedInterruption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a plan says about interruptions that its acts do not show. */
final class ExpectedInterruptionsTest {
    private static final String PROBE = "command: probe, register: probe";

    @TempDir
    private Path directory;

    private List<ExpectedInterruption> expected(String playbook) throws Exception {
        return new FakeCluster(directory)
                .plan(playbook).getFirst().tasks().stream()
                        .flatMap(task -> task.on("h2").stream())
                        .flatMap(host -> host.interruptions().stream())
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        service: name=db state=restarted                            | true  | db.service  | db
        command: systemctl restart db                               | true  | db.service  | db
        shell: test -e /new && systemctl restart db                 | false | db.service  | db
        service: name=db state=restarted, when: probe.rc == 0       | false | db.service  | db
        service: name=web state=stopped, when: probe.rc == 0        | false | web.service |
        service: "name={{ probe.stdout }} state=restarted"          | false | host        |
        command: systemctl restart db, when: probe.rc == 0          | false | db.service  | db
        shell: "systemctl restart db; echo {{ probe.rc }}"          | false | db.service  | db
        reboot: {}, when: probe.rc == 0                             | false | host        |
        block: [{command: try}], rescue: [{command: systemctl stop db}] | false | db.service | db
        """)
    void an_interruption_is_listed_with_its_guard(String task, boolean certain, String target, @Nullable String guard)
            throws Exception {
        assertThat(expected(play("", PROBE, task))).singleElement().satisfies(interruption -> {
            assertThat(interruption.certain()).isEqualTo(certain);
            assertThat(interruption.targets()).startsWith(target);
            assertThat(interruption.guards()).isEqualTo(Stream.ofNullable(guard).toList());
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "service: name=db state=started, when: probe.rc == 0",
                "command: systemctl start db, when: probe.rc == 0",
                "service: name=db state=restarted, when: false"
            })
    void a_start_and_a_skipped_task_interrupt_nothing(String task) throws Exception {
        assertThat(expected(play("", PROBE, task))).isEmpty();
    }

    @Test
    void a_handler_may_run_if_a_command_precedes_the_task_that_notifies_it() throws Exception {
        String handlers = "handlers: [{name: Bounce, service: name=db state=restarted}]";
        String unchanged = "service: name=web state=started, notify: Bounce";

        assertThat(expected(play(handlers, unchanged, PROBE))).isEmpty();
        assertThat(expected(play(handlers, PROBE, unchanged)))
                .contains(new ExpectedInterruption(false, List.of("db.service"), List.of("db")));
    }

    @Test
    @Tag("shell")
    void a_native_plan_marks_and_counts_both_kinds_also_when_it_is_shown_again() throws Exception {
        Path playbook = Files.writeString(directory.resolve("site.yml"), """
                - hosts: localhost
                  tasks:
                    - {command: {cmd: systemctl restart rappel-test-a}, register: first}
                    - {command: {argv: [systemctl, restart, rappel-test-b]}, when: first.rc == 0}
                """);
        String saved = directory.resolve("plan.json").toString();
        LocalRuns.rappel(directory, "plan", playbook.toString(), "--out", saved).expect(0);

        assertThat(LocalRuns.rappel(directory, "show", saved).expect(0).out())
                .contains(
                        "! interrupts rappel-test-a.service; no guard",
                        "!? may interrupt rappel-test-b.service; no guard",
                        "1 restart, 1 possible restart,");
    }
}
