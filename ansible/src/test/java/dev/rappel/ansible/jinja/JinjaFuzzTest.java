package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import java.util.Map;
import java.util.Optional;

final class JinjaFuzzTest {
    @FuzzTest(maxDuration = "4m")
    void any_text_is_evaluated_or_explained(FuzzedDataProvider data) {
        JinjaTemplate.Kind kind = data.pickValue(JinjaTemplate.Kind.values());
        Optional<EvaluationResult> result = Templates.compile(
                        kind, data.consumeRemainingAsString(), new DiagnosticCollector())
                .flatMap(template -> template.evaluate(JinjaContext.of(NameBindings.of(Map.of()))));
        if (result.orElse(null) instanceof EvaluationResult.Failed(Diagnostic diagnostic)) {
            assertThat(diagnostic.span()).isPresent();
        }
    }
}
