package dev.rappel.engine.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.NameScope;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Any text is a template that can be filled in, or gets a diagnostic with a place. */
final class TemplateFuzzTest {
    private static final NameScope SCOPE = NameScope.empty()
            .with("a", ValueType.Simple.TEXT)
            .with("b", ValueType.Simple.BOOL)
            .with("l", new ValueType.ListType(ValueType.Simple.TEXT))
            .with("x", ValueType.Simple.ANY);
    private static final NameBindings VALUES = NameBindings.of(Map.of(
            "a", new Value.Text("A"),
            "b", new Value.Bool(true),
            "l", new Value.ListValue(List.of(new Value.Text("p"))),
            "x", new Value.Nothing()));

    @FuzzTest(maxDuration = "10m")
    void any_text_is_read_or_explained(FuzzedDataProvider data) {
        String text = data.consumeRemainingAsString();
        DiagnosticCollector problems = new DiagnosticCollector();
        Optional<Template> read = Template.compile(
                text,
                EmbeddedPosition.verbatim(new SourceText("fuzz", text).all()),
                SCOPE,
                ValueType.Simple.TEXT,
                problems);
        assertThat(read.isPresent()).isEqualTo(!problems.hasErrors());
        problems.sorted().forEach(d -> assertThat(d.span()).isPresent());
        if (read.isPresent()) {
            EvaluationResult outcome = read.get().render(VALUES);
            if (!text.contains("{{")) {
                assertThat(outcome).isEqualTo(new EvaluationResult.Known(new Value.Text(text)));
            }
            if (outcome instanceof EvaluationResult.Failed(var diagnostic)) {
                assertThat(diagnostic.span()).isPresent();
            }
        }
    }
}
