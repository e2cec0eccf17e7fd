package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ScalarPositionsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: one WORD two",
                "a: 'it''s WORD two'",
                "a: \"x\\tx\\u00e9\\\\ WORD\\n\"",
                "a: |\n  first\n    WORD and\n\n  last\n",
                "a: >-\n  one\n  two WORD\n\n  three\n",
                "a: one\n  two\n\n  WORD three",
                "a: \"one\n  two \\\n  WORD three\"",
                "a: !secret &x 'one WORD'",
                "a: \uD83D\uDE80 \uD83D\uDE80 WORD",
                "a: |2-\n  WORD",
                "a: |\r\n  x\r\n  WORD\r\n",
            })
    void locates_a_substring_of_a_scalar_in_the_file(String text) {
        YamlNode node = YamlReader.read(new SourceText("f", text), new DiagnosticCollector())
                .orElseThrow();
        YamlNode.Scalar scalar = (YamlNode.Scalar)
                ((YamlNode.Mapping) node).entry("a").orElseThrow().value();
        int at = scalar.text().indexOf("WORD");
        assertThat(ScalarPositions.within(scalar, at, at + 4).start()).isEqualTo(text.indexOf("WORD"));
        assertThat(ScalarPositions.within(scalar, at, at + 4).text()).isEqualTo("WORD");
    }
}
