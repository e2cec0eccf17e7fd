package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PlanTextTest {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3");
    private static final PlannedOutcome LATER = new PlannedOutcome.Later("earlier tasks");

    private static TaskPlan task(String title, boolean readOnly, Function<String, List<PlannedOutcome>> outcomes) {
        return new TaskPlan(
                0,
                title,
                "module",
                "p.yml:1:1",
                readOnly,
                false,
                List.of(),
                List.of(),
                HOSTS.stream()
                        .map(host -> new TaskPlan.HostPlan(host, outcomes.apply(host)))
                        .toList());
    }

    private static Plan plan(TaskPlan... tasks) {
        return new Plan(
                "7K3",
                Instant.EPOCH,
                Samples.plan().request(),
                List.of(),
                List.of(new PlayPlan(0, "Play", "", false, HOSTS, List.of(tasks))));
    }

    private static String text(OutputSanitizer style, Plan plan) {
        PlanText text = new PlanText(style, false, ZoneOffset.UTC);
        return String.join("\n", text.lines(plan, Duration.ZERO)) + "\n"
                + String.join("\n", text.end(plan, Optional.empty()));
    }

    @Test
    void a_loop_is_folded_and_read_only_tasks_are_only_counted() {
        Plan plan =
                plan(task("Write", false, _ -> List.of(LATER, LATER, LATER)), task("Read", true, _ -> List.of(LATER)));

        assertThat(text(Samples.plain(), plan))
                .contains("Write  all  ? known after earlier tasks  (3 times)")
                .doesNotContain("Read")
                .endsWith("1 task known later (and 1 read-only).");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_long_diff_is_printed_once_for_hosts_whose_other_changes_differ(boolean rolls) {
        String unit = "[Service]\n" + "Environment=A=1\n".repeat(12);
        TaskPlan install = task(
                "Install",
                false,
                host -> List.of(new PlannedOutcome.Acts(
                        List.of(
                                write("/env", "name=" + host + "\n"),
                                write("/short", "short=1\n"),
                                write("/unit", host.equals("h3") ? unit + "User=other\n" : unit)),
                        Optional.empty(),
                        new TreeSet<>())));
        Plan plan = new Plan(
                "7K3",
                Instant.EPOCH,
                Samples.plan().request(),
                List.of(),
                List.of(new PlayPlan(0, "Play", "", rolls, HOSTS, List.of(install))));

        String text = text(Samples.plain(), plan);
        assertThat(text)
                .containsOnlyOnce("same diff")
                .containsSubsequence(
                        "name=h1", "[Service]", "name=h2", "short=1", "(same diff as h1)", "name=h3", "User=other");
        assertThat(new PlanText(Samples.plain(), true, ZoneOffset.UTC).lines(plan, Duration.ZERO))
                .filteredOn(line -> line.contains("[Service]"))
                .hasSize(3);
    }

    private static Act write(String path, String content) {
        return new Act(
                Act.Kind.CREATE,
                path,
                "0644",
                Optional.of(new Act.Difference(new Value.Text(""), new Value.Text(content))),
                false,
                List.of());
    }

    @Test
    void an_early_handover_is_shown_for_the_leader_only() {
        PlayPlan play = new PlayPlan(0, "Play", "", false, HOSTS, List.of(task("Write", false, _ -> List.of(LATER))))
                .withRewritingMembers(HOSTS.stream()
                        .map(host -> new RewritingMember(
                                new Interruption.Member("db", host, "db", Optional.of("a")),
                                List.of(0),
                                true,
                                host.equals("h2")))
                        .toList());

        assertThat(text(
                        Samples.plain(),
                        new Plan("7K3", Instant.EPOCH, Samples.plan().request(), List.of(), List.of(play))))
                .containsOnlyOnce("rewrites")
                .containsIgnoringWhitespaces("h2 waits for the other members and hands over before its first change");
    }

    @Test
    void one_cause_is_printed_once_with_its_hosts() {
        Function<String, List<PlannedOutcome>> stopped = host -> List.of(new PlannedOutcome.Blocked(
                "cannot query " + host, host.equals("h3") ? "disk full" : "stopped on " + host, ""));

        assertThat(text(Samples.plain(), plan(task("One", true, stopped), task("Two", true, stopped))))
                .containsOnlyOnce("stopped on")
                .containsOnlyOnce("disk full")
                .containsSubsequence("x h1 h2  One, and 1 more task", "(likewise on h2)", "x h3  One");
    }

    @Test
    void a_cause_that_an_earlier_task_has_reported_is_not_repeated() {
        Function<String, List<PlannedOutcome>> check =
                _ -> List.of(new PlannedOutcome.Blocked("Check", "h1, h2: down: no process", "start it"));
        Function<String, List<PlannedOutcome>> query =
                host -> List.of(new PlannedOutcome.Blocked("cannot query " + host, "no process", "start it"));

        assertThat(text(Samples.plain(), plan(task("Check", true, check), task("Query", true, query))))
                .containsSubsequence("Check, and 1 more task", "h1, h2: down", "x h3  Query")
                .doesNotContain("cannot query h1", "cannot query h2");
    }

    @Test
    void a_message_of_several_lines_keeps_its_layout() {
        Plan plan = plan(
                task("Status", true, _ -> List.of(new PlannedOutcome.Same(Optional.of("NAME  SIZE\n   a     1\n")))));

        assertThat(text(Samples.plain(), plan)).contains("  Status  all\n  · NAME  SIZE\n       a     1\n");
    }

    @Test
    void a_narrow_terminal_gets_every_word_within_its_width() {
        OutputSanitizer narrow = new OutputSanitizer(
                new TerminalCapabilities(false, StandardCharsets.UTF_8, 60, true), Samples.secrets());
        String wrapped = text(narrow, Samples.plan());

        assertThat(wrapped.lines()).allMatch(line -> line.length() <= 60);
        assertThat(wrapped.split("\\s+"))
                .contains(text(Samples.plain(), Samples.plan()).split("\\s+"));
    }
}
