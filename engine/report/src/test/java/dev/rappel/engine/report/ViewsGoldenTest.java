package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Golden;
import dev.rappel.engine.journal.EventJson;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The views for people and machines, of plans and events made by hand. */
final class ViewsGoldenTest {
    private static String plan(OutputSanitizer style, boolean all) {
        PlanText text = new PlanText(style, all, ZoneOffset.UTC);
        return String.join("\n", text.lines(Samples.plan(), Duration.ofMillis(812)))
                + "\n"
                + String.join("\n", text.end(Samples.plan(), Optional.of("plan-7K3.json")))
                + "\n";
    }

    private static String events(OutputSanitizer style, boolean all) {
        StringWriter out = new StringWriter();
        PlainRunView view = new PlainRunView(style, new EventText(style, all), new PrintWriter(out));
        Samples.events().forEach(view::on);
        return out.toString();
    }

    @Test
    void a_plan_is_grouped_by_plays_tasks_and_hosts() throws IOException {
        Golden.check("report/plan.txt", plan(Samples.plain(), false));
    }

    @Test
    void a_verbose_plan_shows_unchanged_tasks() throws IOException {
        Golden.check("report/plan-all.txt", plan(Samples.plain(), true));
    }

    @Test
    void a_plan_without_changes_says_so() {
        PlanText text = new PlanText(Samples.plain(), false, ZoneOffset.UTC);

        assertThat(text.end(Samples.nothing(), Optional.empty())).containsExactly("No changes. 3 hosts up to date.");
        assertThat(text.lines(Samples.nothing(), Duration.ZERO)).anyMatch(line -> line.endsWith(": nothing to do"));
    }

    @Test
    void a_run_is_printed_line_by_line() throws IOException {
        Golden.check("report/run.txt", events(Samples.plain(), false));
    }

    @Test
    void a_verbose_run_shows_guards_and_skipped_tasks() throws IOException {
        Golden.check("report/run-all.txt", events(Samples.plain(), true));
    }

    @Test
    void an_ascii_terminal_gets_only_ascii() {
        assertThat(plan(Samples.ascii(), true) + events(Samples.ascii(), true))
                .isASCII()
                .contains("0644 -> 0600");
    }

    @Test
    void json_output_has_one_object_per_event() throws IOException {
        EventJson json = new EventJson(Samples.secrets());
        Golden.check(
                "report/run.jsonl",
                Samples.events().stream()
                        .map(e -> json.write(e).toString())
                        .collect(Collectors.joining("\n", "", "\n")));
    }

    @Test
    void no_view_shows_a_secret() {
        EventJson json = new EventJson(Samples.secrets());
        List<String> shown = List.of(
                plan(Samples.plain(), true),
                events(Samples.plain(), true),
                Samples.events().stream().map(e -> json.write(e).toString()).collect(Collectors.joining("\n")));

        assertThat(shown).allSatisfy(s -> assertThat(s).doesNotContain(Samples.SECRET));
    }

    @Test
    void hosts_with_the_same_failure_are_grouped() throws IOException {
        SequencedMap<String, Failure> failures = new LinkedHashMap<>();
        for (String host : List.of("web1", "db1", "web2", "web3", "web4")) {
            boolean refused = host.startsWith("db");
            failures.put(
                    host,
                    Failure.of(
                                    Failure.Kind.UNREACHABLE,
                                    host
                                            + (refused
                                                    ? " (10.0.0.9 port 22) refuses the login"
                                                    : " (10.0.0.1 port 22) does not answer"))
                            .help("ssh " + host + " true"));
        }

        Golden.check(
                "report/unreachable.txt",
                String.join("\n", new FailureText(Samples.plain()).renderGrouped(failures)) + "\n");
    }

    @Test
    void names_that_count_up_become_a_range() {
        assertThat(HostNameRanges.brief(List.of("w08", "w09", "w10", "w11", "db", "a1", "a3")))
                .isEqualTo("w[08:11] db a1 a3");
    }
}
