package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.*;
import dev.rappel.engine.value.*;
import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** Finds, reads and renders files on the controller. It is thread-safe. */
public final class LocalFiles {
    private final Vault vault;
    private final Set<Path> used = ConcurrentHashMap.newKeySet();

    public LocalFiles(Vault vault) {
        this.vault = vault;
    }

    /** Searches as Ansible does. The last element of the search path is the playbook directory. */
    public static Optional<Path> find(List<Path> searchPath, String subdirectory, String name) {
        return searchPath.stream()
                .flatMap(base -> java.util.stream.Stream.of(base.resolve(subdirectory).resolve(name), base.resolve(name)))
                .filter(Files::exists)
                .findFirst();
    }

    /** Returns the text of a file, as a secret if it is encrypted. */
    public Binding text(Path file, SourceSpan use) {
        try {
            String text = Files.readString(file);
            used.add(file);
            return new Binding.Known(text.startsWith("$ANSIBLE_VAULT;")
                    ? new Value.Secret(new Value.Text(vault.decryptValue(text).orElseThrow(IOException::new)))
                    : new Value.Text(text));
        } catch (IOException e) {
            return new Binding.Failed(Diagnostic.error(JinjaErrorCode.BAD_VALUE, "cannot read " + file, use));
        }
    }

    /** Compiles a template file, or reports why it cannot be read or parsed. */
    public Optional<JinjaTemplate> template(Path file, DiagnosticCollector problems) {
        if (!(text(file, new SourceText(file.toString(), "").all()) instanceof Binding.Known(Value.Text(String text)))) {
            problems.add(Diagnostic.error(JinjaErrorCode.BAD_VALUE, "cannot read " + file));
            return Optional.empty();
        }
        return JinjaTemplate.compile(JinjaTemplate.Kind.FILE, text, EmbeddedPosition.verbatim(new SourceText(file.toString(), text).all()), problems);
    }

    /** Renders a file as the {@code template} module does. */
    public Binding render(Path template, JinjaContext context, SequencedMap<String, Value> options, SourceSpan use) {
        if (!options.isEmpty()) {
            return new Binding.Failed(JinjaException.unsupported("`" + options.firstEntry().getKey() + "`").toDiagnostic(use, false));
        }
        DiagnosticCollector problems = new DiagnosticCollector();
        JinjaContext extended = new JinjaContext(name -> {
            Binding value = context.variables().apply(name);
            return value instanceof Binding.Undefined && name.equals("ansible_managed") ? new Binding.Known(new Value.Text("Ansible managed")) : value;
        }, this, context.environment());
        return template(template, problems).map(compiled -> compiled.evaluate(extended)).orElseGet(() -> new Binding.Failed(problems.sorted().getFirst()));
    }

    /** Returns the files read so far. */
    public Set<Path> used() {
        return Set.copyOf(used);
    }
}
