package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import java.util.Optional;

/** Compiles and evaluates templates for tests. */
final class Templates {
    private Templates() {}

    static Optional<JinjaTemplate> compile(JinjaTemplate.Kind kind, String text, DiagnosticCollector problems) {
        return JinjaTemplate.compile(
                kind,
                text,
                EmbeddedPosition.verbatim(new SourceSpan(new SourceText("test.j2", text), 0, text.length())),
                problems);
    }
}
