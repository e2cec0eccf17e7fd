package dev.rappel.engine.playbook.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.playbook.SampleModules;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticPrinter;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.text.TerminalCapabilities;
import java.nio.file.Path;
import java.util.Optional;

/** Any bytes are a playbook, or are told with their place why they are none. */
final class PlaybookFuzzTest {
    private static final Inventory INVENTORY = InventoryReader.read(
            new SourceText("hosts.ini", "[app]\na1 port=80\na2 port=http rack=b\n[all:vars]\nv={{port}}\n"),
            new DiagnosticCollector());

    @FuzzTest(maxDuration = "4m")
    void any_bytes_load_or_give_positioned_diagnostics(byte[] bytes) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<SourceText> source = new SourceTextReader().decode(bytes, "site.yml", problems);
        source.ifPresent(s -> read(s, problems));
        for (Diagnostic diagnostic : problems.sorted()) {
            if (source.isPresent()) {
                assertThat(diagnostic.span()).as(diagnostic.title()).isPresent();
            }
            assertThat(diagnostic.title()).isNotBlank();
        }
        new DiagnosticPrinter(TerminalCapabilities.PLAIN).print(problems.sorted());
    }

    private static void read(SourceText source, DiagnosticCollector problems) {
        Path nowhere = Path.of("nowhere-at-all", "site.yml");
        new PlaybookReader(PlaybookContext.of(SampleModules.ALL), problems).read(source, nowhere);
        new PlaybookReader(PlaybookContext.of(SampleModules.ALL).with(INVENTORY), problems).read(source, nowhere);
    }
}
