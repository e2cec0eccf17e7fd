package dev.rappel.engine.expr;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.ValueType;
import java.util.Optional;

/** Any text is an expression that can be evaluated, or gets a diagnostic with a place. */
final class ExpressionFuzzTest {
    private static final NameBindings ALL = NameBindings.of(Samples.VALUES);

    @FuzzTest(maxDuration = "10m")
    void any_text_is_read_or_explained(FuzzedDataProvider data) {
        String text = data.consumeRemainingAsString();
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<Expression> read = Samples.read(text, ValueType.Simple.ANY, problems);
        assertThat(read.isPresent()).isEqualTo(!problems.hasErrors());
        problems.sorted().forEach(d -> assertThat(d.span()).isPresent());
        read.map(e -> e.evaluate(ALL)).ifPresent(outcome -> {
            if (outcome instanceof EvaluationResult.Failed(var diagnostic)) {
                assertThat(diagnostic.span()).isPresent();
            }
        });
    }
}
