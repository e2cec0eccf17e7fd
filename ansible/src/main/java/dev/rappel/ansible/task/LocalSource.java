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
import java.util.function.BiFunction;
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
        return name.thenRevealed(with(isRemote, (given, remote, scope) -> {
            if (!isTrue(remote) && given instanceof Value.Text(String text) && isFileName(text)) {
                return locate(text, subdirectory, scope);
            }
            return new Binding.Known(given);
        }));
    }

    private static boolean isFileName(String text) {
        return !text.isEmpty() && !text.contains("://");
    }

    private static Binding locate(String name, String subdirectory, HostScope scope) {
        try {
            List<Path> searchPath = searchPath(scope);
            Path file = Lookups.findFile(searchPath, subdirectory, name)
                    .orElseGet(() -> searchPath.getFirst().resolve(subdirectory).resolve(name));
            String absolute = file.toAbsolutePath().normalize().toString();
            return new Binding.Known(new Value.Text(name.endsWith("/") ? absolute + "/" : absolute));
        } catch (InvalidPathException e) {
            return new Binding.Failed(Diagnostic.error(ModuleUseErrorCode.LOCAL_FILE, "`src` is not a valid path"));
        }
    }

    /** Reports the file or directory at a {@link #path}. */
    static NamedFiles named(Evaluable path, Evaluable isRemote, boolean isTemplate, SourceSpan span) {
        return new NamedFiles((search, scope) -> {
            if (isRemote.evaluate(scope) instanceof Binding.Known(Value remote) && isTrue(remote)) {
                return;
            }
            Binding found = search.reading(span, () -> path.evaluate(scope));
            if (found instanceof Binding.Known(Value name)
                    && SecretTexts.reveal(name) instanceof Value.Text(String text)
                    && text.startsWith("/")) {
                Consumer<Path> report = isTemplate ? search::source : search::data;
                report.accept(Path.of(text));
            }
        });
    }

    /** Returns the text of a template. */
    static Evaluable rendered(Evaluable path, Evaluable options, SourceSpan span) {
        Evaluable usable = scope -> {
            boolean isSearchingFiles = scope.files().search().isPresent();
            return isSearchingFiles ? knownOptions(options.evaluate(scope)) : options.evaluate(scope);
        };
        return path.thenRevealed(with(usable, (name, given, scope) -> {
            if (!(name instanceof Value.Text(String text))) {
                return missing("the template", span);
            }
            return Files.isRegularFile(Path.of(text))
                    ? render(Path.of(text), (Value.MapValue) given, scope, span)
                    : missing("the template " + text, span);
        }));
    }

    private static Binding missing(String template, SourceSpan span) {
        return new Binding.Failed(Diagnostic.error(ModuleUseErrorCode.LOCAL_FILE, template + " does not exist", span));
    }

    private static Binding render(Path template, Value.MapValue options, HostScope scope, SourceSpan span) {
        LocalFiles files = scope.files();
        Binding text = files.render(template, scope.context(), options.fields(), span);
        if (text instanceof Binding.Unknown) {
            files.template(template, new DiagnosticCollector()).ifPresent(scope::probe);
        }
        return text;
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
        return path.then(with(isRemote, (name, remote, scope) -> {
            if (!isTrue(remote)
                    && SecretTexts.reveal(name) instanceof Value.Text(String text)
                    && VaultDetector.isEncrypted(Path.of(text))) {
                return scope.files().text(Path.of(text), span);
            }
            return new Binding.Known(new Value.Nothing());
        }));
    }

    private static boolean isTrue(Value flag) {
        return Coercion.truth(flag).orElse(false);
    }

    private interface Step {
        Binding apply(Value path, Value argument, HostScope scope);
    }

    /** Gives a step the value of a second argument, and skips it if that has none. */
    private static BiFunction<Value, HostScope, Binding> with(Evaluable argument, Step step) {
        return (path, scope) ->
                argument.then((value, _) -> step.apply(path, value, scope)).evaluate(scope);
    }
}
