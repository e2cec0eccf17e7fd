package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.UntypedDecoder;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import dev.rappel.engine.value.YamlReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compiles and evaluates templates for tests. */
final class Templates {
    static final SourceSpan SPAN = new SourceText("test.yml", "").all();

    private Templates() {}

    static Optional<JinjaTemplate> compile(JinjaTemplate.Kind kind, String text, DiagnosticCollector problems) {
        return JinjaTemplate.compile(
                kind, text, EmbeddedPosition.verbatim(new SourceText("test.j2", text).all()), problems);
    }

    static Binding evaluate(JinjaTemplate.Kind kind, String text, JinjaContext context) {
        DiagnosticCollector problems = new DiagnosticCollector();
        return compile(kind, text, problems)
                .map(template -> template.evaluate(context))
                .orElseGet(() -> new Binding.Failed(problems.sorted().getFirst()));
    }

    static JinjaContext context(Map<String, Binding> variables) {
        return new JinjaContext(
                name -> variables.getOrDefault(name, new Binding.Undefined(name)),
                new LocalFiles(new Vault(List.of())),
                _ -> Optional.empty());
    }

    static Binding.Mapping mapping(Map<String, Binding> entries) {
        return new Binding.Mapping(
                key -> entries.getOrDefault(key, new Binding.Undefined(key)), () -> List.copyOf(entries.keySet()));
    }

    static Binding text(String text) {
        return new Binding.Known(new Value.Text(text));
    }

    /** Returns the value of a YAML document. */
    static Binding yaml(String text) {
        return new Binding.Known(
                UntypedDecoder.fromNode(YamlReader.read(new SourceText("test.yml", text), new DiagnosticCollector())
                        .orElseThrow()));
    }
}
