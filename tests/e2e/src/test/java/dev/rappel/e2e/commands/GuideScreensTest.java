package dev.rappel.e2e.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.journal.JournalReader;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.saved.PlanFile;
import dev.rappel.engine.report.EventText;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.report.PlainRunView;
import dev.rappel.engine.report.PlanText;
import dev.rappel.engine.report.ResultText;
import dev.rappel.engine.report.RunText;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The screens of a downgrade, rendered from the plans and journals of a real one. {@code -Dgolden.update=true} rewrites
 * the golden files. {@code DowngradeGuidesIT} follows the same guide on a cluster, including its rehearsal.
 */
final class GuideScreensTest {
    private static final Path SCREENS = Path.of("src/test/resources/screens");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            health.jsonl      | downgrade.md   | 1. Prepare
            plan.json         | downgrade.md   | 3. Review the plan
            canary.jsonl      | downgrade.md   | 4. Change one member
            rest.jsonl        | downgrade.md   | 5. Change the rest
            blocked.json      | stopped-run.md | A blocked plan
            rolled-back.jsonl | stopped-run.md | Reading the status
            """)
    void the_manual_quotes_the_golden_screen(String record, String guide, String heading, @TempDir Path directory)
            throws Exception {
        String screen = render(record, directory);
        Path golden = SCREENS.resolve(record.replaceFirst("\\.jsonl?$", ".txt"));
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(golden, screen);
        }

        assertThat(golden).hasContent(screen);
        String excerpts = GuideRunner.excerpts(GuideRunner.read(guide), heading);
        assertThat(excerpts).isNotBlank();
        assertThat(GuideRunner.missingLines(screen, excerpts))
                .as("lines that only the guide has")
                .isEmpty();
    }

    @Test
    void a_good_canary_ends_within_twelve_lines(@TempDir Path directory) throws Exception {
        String screen = render("canary.jsonl", directory);

        assertThat(screen.substring(screen.indexOf("etcd serves on all")).lines())
                .hasSizeLessThanOrEqualTo(12);
    }

    private static String render(String record, Path directory) throws Exception {
        Path file = directory.resolve(record);
        try (InputStream in = new GZIPInputStream(Files.newInputStream(SCREENS.resolve(record + ".gz")))) {
            Files.copy(in, file);
        }
        OutputSanitizer style = new OutputSanitizer(TerminalCapabilities.PLAIN, new KnownSecrets());
        if (record.endsWith(".json")) {
            Plan plan = PlanFile.read(file).orElseThrow();
            PlanText text = new PlanText(style, false, ZoneOffset.UTC);
            return String.join("\n", text.lines(plan, Duration.ofSeconds(1))) + "\n"
                    + String.join("\n", text.end(plan, Optional.empty())) + "\n";
        }
        StringWriter out = new StringWriter();
        RunText text = record.startsWith("health") ? new ResultText(style) : new EventText(style, false);
        PlainRunView view = new PlainRunView(style, text, new PrintWriter(out));
        JournalReader.read(file).forEach(view::on);
        return out.toString();
    }
}
