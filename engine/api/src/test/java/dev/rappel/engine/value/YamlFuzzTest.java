package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticJson;
import dev.rappel.engine.text.DiagnosticPrinter;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.text.TerminalCapabilities;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Every byte sequence loads or gives a positioned diagnostic; nothing else comes out. */
final class YamlFuzzTest {
    private static final TerminalCapabilities ASCII = new TerminalCapabilities(true, StandardCharsets.US_ASCII, 60);

    @FuzzTest(maxDuration = "5m")
    void any_bytes_load_or_are_explained(byte[] bytes) {
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<SourceText> source = new SourceTextReader().decode(bytes, "fuzz.yml", problems);
        if (source.isEmpty()) {
            assertThat(problems.hasErrors()).isTrue();
            return;
        }
        for (YamlReader.Dialect dialect : YamlReader.Dialect.values()) {
            DiagnosticCollector own = new DiagnosticCollector();
            List<YamlNode> nodes = YamlReader.readAll(source.get(), dialect, own);
            assertThat(!nodes.isEmpty() || own.hasErrors()).isTrue();
            nodes.forEach(YamlFuzzTest::use);
            for (Diagnostic found : own.sorted()) {
                assertThat(found.span()).isPresent();
                new DiagnosticPrinter(TerminalCapabilities.PLAIN).print(found);
                String text = new DiagnosticPrinter(ASCII).print(found);
                assertThat(StandardCharsets.US_ASCII.newEncoder().canEncode(text))
                        .isTrue();
                DiagnosticJson.of(found);
            }
        }
    }

    private static void use(YamlNode node) {
        if (YamlNodes.scalars(node).limit(5_000).count() == 5_000) {
            return;
        }
        Value value = UntypedDecoder.fromNode(node);
        assertThat(UntypedDecoder.describe(value)).isNotEmpty();
        assertThat(UntypedDecoder.fromNode(YamlNodes.of(value, node.span()))).isNotNull();
        YamlNodes.scalars(node).forEach(scalar -> {
            int length = scalar.text().length();
            SourceSpan all = ScalarPositions.within(scalar, 0, length);
            assertThat(all.start())
                    .isBetween(scalar.span().start(), scalar.span().end());
            ScalarPositions.within(scalar, length / 2, length);
            for (ValueType type : ValueType.Simple.values()) {
                NodeDecoder.decode(scalar, type, new DiagnosticCollector());
            }
        });
    }
}
