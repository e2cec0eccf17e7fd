package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.engine.text.Diagnostic;
import java.util.Map;

final class JinjaFuzzTest {
    @FuzzTest(maxDuration = "4m")
    void any_text_is_evaluated_or_explained(FuzzedDataProvider data) {
        JinjaTemplate.Kind kind = data.pickValue(JinjaTemplate.Kind.values());
        String text = data.consumeRemainingAsString();
        if (Templates.evaluate(kind, text, Templates.context(Map.of())).force()
                instanceof Binding.Failed(Diagnostic diagnostic)) {
            assertThat(diagnostic.span()).isPresent();
        }
    }
}
