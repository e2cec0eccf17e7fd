package dev.rappel.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.text.Failure;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page about a run. */
final class HtmlReportTest {
    @TempDir
    private Path directory;

    private String report(String host, Event... more) throws Exception {
        try (InputStream packed =
                Objects.requireNonNull(HtmlReportTest.class.getResourceAsStream("/released/rolled-back.jsonl.gz"))) {
            String journal = new String(new GZIPInputStream(packed).readAllBytes(), StandardCharsets.UTF_8);
            Path file = Files.writeString(directory.resolve("journal.jsonl"), journal.replace("etcd2", host));
            RecordedRun run = RecordedRun.read(file).orElseThrow();
            List<Event> events = new ArrayList<>(run.events());
            events.addAll(events.size() - 1, List.of(more));
            return HtmlReport.of(new RecordedRun(run.start(), events), ZoneOffset.UTC);
        }
    }

    @Test
    void user_text_is_escaped() throws Exception {
        assertThat(report("<b>&\\\"x")).contains("&lt;b&gt;&amp;&quot;x").doesNotContain("<b>");
    }

    @Test
    void a_change_names_the_hosts_where_it_was_rolled_back() throws Exception {
        assertThat(report("etcd2"))
                .contains("<code>/usr/local/bin/etcd</code>  3.5.33 → 3.4.45")
                .contains("rolled back on etcd3");
    }

    @Test
    void an_act_that_failed_or_was_cut_off_is_listed_too() throws Exception {
        Instant at = Instant.parse("2026-12-23T16:38:50Z");
        Place place = new Place(1, 0, 0, "etcd2", "Migrate");
        Event started = new Event.ActStarted(at, place, 0, Act.quiet(Act.Kind.CHANGE, "schema", "migrate"), false);
        Event failed = new Event.TaskFailed(at, place, Failure.of(Failure.Kind.FAILED, "no"), true);

        assertThat(report("etcd2", started)).contains("migrate (started; no end was recorded)");
        assertThat(report("etcd2", started, failed)).contains("migrate (failed)");
        assertThat(report("etcd2", started, new Event.ActRefused(at, place, 0))).doesNotContain("migrate");
    }

    @Test
    void an_axis_ends_at_a_round_number_with_a_whole_half() {
        assertThat(Stream.of(0.3, 1.0, 3.0, 47.0, 124.0, 200.0, 950.0).map(SeriesChart::axisTop))
                .containsExactly(2.0, 2.0, 4.0, 60.0, 200.0, 200.0, 1000.0);
    }

    @Test
    void the_page_has_no_external_references() throws Exception {
        assertThat(report("etcd2")).doesNotContain("src=", "href=", "<script", "url(");
    }
}
