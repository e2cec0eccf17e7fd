package dev.rappel.ansible.task;

import dev.rappel.ansible.jinja.LocalFiles;
import dev.rappel.ansible.jinja.lookup.Lookups;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.vars.Evaluable;
import dev.rappel.ansible.vars.HostScope;
import dev.rappel.ansible.vars.NamedFiles;
import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.registry.ModuleUseErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/** Resolves the {@code src} of a module that reads a file on the controller. */
public final class LocalSource {

    /** The arguments of {@code template} that control the rendering. */
    static final Set<String> TEMPLATE_OPTIONS = Keywords.words("""
        trim_blocks lstrip_blocks newline_sequence output_encoding block_start_string block_end_string
        variable_start_string variable_end_string comment_start_string comment_end_string""");

    private LocalSource() {}

    /** Returns the directories that a task searches for local files, ending with that of the playbook. */
    public static List<Path> searchPath(HostScope scope) {
        return scope.lookup("ansible_search_path") instanceof Binding.Known(Value.ListValue(var directories))
                ? directories.stream()
                        .map(directory -> Path.of(((Value.Scalar) directory).written()))
                        .toList()
                : List.of();
    }

    /**
     * Returns the absolute path of a file, or the first place where it is expected. A trailing slash is kept,
     * and a URL is returned as it is.
     *
     * @param isRemote whether the file is on the host instead, in which case the name is returned as it is
     */
    static Evaluable path(Evaluable name, String subdirectory, Evaluable isRemote) {
        return name.thenRevealed((value, scope) -> isRemote.then((remote, _) -> {
                    if (!(value instanceof Value.Text(String text))
                            || text.isEmpty()
                            || text.contains("://")
                            || Coercion.truth(remote).orElse(false)) {
                        return new Binding.Known(value);
                    }
                    try {
                        List<Path> searchPath = searchPath(scope);
                        Path file = Lookups.findFile(searchPath, subdirectory, text)
                                .orElseGet(() -> searchPath
                                        .getFirst()
                                        .resolve(subdirectory)
                                        .resolve(text));
                        return new Binding.Known(
                                new Value.Text(file.toAbsolutePath().normalize() + (text.endsWith("/") ? "/" : "")));
                    } catch (InvalidPathException e) {
                        return new Binding.Failed(
                                Diagnostic.error(ModuleUseErrorCode.LOCAL_FILE, "`src` is not a valid path"));
                    }
                })
                .evaluate(scope));
    }

    /** Reports the file or directory at a {@link #path}. */
    static NamedFiles named(Evaluable path, Evaluable isRemote, boolean isTemplate, SourceSpan span) {
        return new NamedFiles((search, scope) -> {
            if (!(isRemote.evaluate(scope) instanceof Binding.Known(Value remote)
                            && Coercion.truth(remote).orElse(false))
                    && search.reading(span, () -> path.evaluate(scope)) instanceof Binding.Known(Value name)
                    && SecretTexts.reveal(name) instanceof Value.Text(String text)
                    && text.startsWith("/")) {
                Consumer<Path> report = isTemplate ? search::source : search::data;
                report.accept(Path.of(text));
            }
        });
    }

    /** Returns the text of a template. */
    static Evaluable rendered(Evaluable path, Evaluable options, SourceSpan span) {
        Evaluable usable = scope ->
                scope.files().search().isPresent() ? knownOptions(options.evaluate(scope)) : options.evaluate(scope);
        return path.thenRevealed((name, scope) -> usable.then((given, _) -> {
                    if (!(name instanceof Value.Text(String text)) || !Files.isRegularFile(Path.of(text))) {
                        return new Binding.Failed(Diagnostic.error(
                                ModuleUseErrorCode.LOCAL_FILE,
                                "the template " + (name instanceof Value.Text(String missing) ? missing + " " : "")
                                        + "does not exist",
                                span));
                    }
                    LocalFiles files = scope.files();
                    Binding result =
                            files.render(Path.of(text), scope.context(), ((Value.MapValue) given).fields(), span);
                    if (result instanceof Binding.Unknown) {
                        files.template(Path.of(text), new DiagnosticCollector()).ifPresent(scope::probe);
                    }
                    return result;
                })
                .evaluate(scope));
    }

    /** A template's includes do not depend on its {@code dest}. */
    private static Binding knownOptions(Binding options) {
        SequencedMap<String, Value> known = new LinkedHashMap<>();
        if (options instanceof Binding.Mapping mapping) {
            for (String name : mapping.keys().get()) {
                if (mapping.entries().apply(name) instanceof Binding.Known(Value value)) {
                    known.put(name, value);
                } else if (name.equals("dest")) {
                    known.put(name, new Value.Text(""));
                }
            }
        }
        return new Binding.Known(new Value.MapValue(known));
    }

    /** Returns the plaintext of a file that is encrypted, and null for any other file. */
    static Evaluable decrypted(Evaluable path, Evaluable isRemote, SourceSpan span) {
        return path.then((name, scope) -> isRemote.then((remote, _) -> {
                    Value plain = name instanceof Value.Secret secret ? secret.reveal() : name;
                    return plain instanceof Value.Text(String text)
                                    && !Coercion.truth(remote).orElse(false)
                                    && VaultDetector.isEncrypted(Path.of(text))
                            ? scope.files().text(Path.of(text), span)
                            : new Binding.Known(new Value.Nothing());
                })
                .evaluate(scope));
    }
}
