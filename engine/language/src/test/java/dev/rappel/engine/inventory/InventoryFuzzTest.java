package dev.rappel.engine.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticPrinter;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.text.TerminalCapabilities;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Any bytes load or give a diagnostic with a position; nothing is thrown, and nothing takes for
 * ever. An ordinary build replays the inputs that are kept; {@code JAZZER_FUZZ=1} looks for new
 * ones, for patterns together with {@code
 * JAZZER_DISABLED_HOOKS=com.code_intelligence.jazzer.sanitizers.RegexInjection}: a pattern may hold
 * a regular expression on purpose, and its steps are counted.
 */
final class InventoryFuzzTest {
    private static final Inventory SMALL = InventoryReader.read(
            new SourceText("hosts", "[web]\nweb[1:3]\n[db]\ndb1\n2001:db8::1\n[all_of:children]\nweb\ndb\n"),
            new DiagnosticCollector());

    @FuzzTest(maxDuration = "4m")
    void an_ini_inventory_loads_or_is_explained(byte[] bytes) {
        read(bytes, "hosts.ini");
    }

    @FuzzTest(maxDuration = "4m")
    void a_yaml_inventory_loads_or_is_explained(byte[] bytes) {
        read(bytes, "hosts.yml");
    }

    @FuzzTest(maxDuration = "3m")
    void a_pattern_is_read_or_explained(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<HostPattern> pattern = HostPattern.parse(text, problems);
        assertThat(problems.hasErrors()).isEqualTo(pattern.isEmpty());
        if (pattern.isPresent()) {
            boolean none = pattern.get().select(SMALL, problems).isEmpty();
            assertThat(problems.hasErrors()).isEqualTo(none);
        }
        explained(problems);
    }

    private static void read(byte[] bytes, String name) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<SourceText> source = new SourceTextReader().decode(bytes, name, problems);
        if (source.isEmpty()) {
            assertThat(problems.hasErrors()).isTrue();
            return;
        }
        Inventory inventory = InventoryReader.read(source.get(), problems);
        if (!problems.hasErrors() && inventory.hosts().size() < 1000) {
            new AnsibleInventoryView(inventory).list(inventory.hosts());
            inventory.hosts().forEach(h -> ConnectionSettings.of(h, inventory.vars(h), problems));
        }
        explained(problems);
    }

    private static void explained(DiagnosticCollector problems) {
        for (Diagnostic diagnostic : problems.sorted()) {
            DiagnosticCode code = diagnostic.code();
            assertThat(diagnostic.span()).as(code.id()).isPresent();
        }
        if (problems.size() < 200) {
            new DiagnosticPrinter(TerminalCapabilities.PLAIN).print(problems.sorted());
        }
    }
}
