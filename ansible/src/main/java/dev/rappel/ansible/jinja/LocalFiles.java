package dev.rappel.ansible.jinja;

import dev.rappel.ansible.jinja.lookup.TemplateFiles;
import dev.rappel.ansible.jinja.runtime.Binding;
import dev.rappel.ansible.jinja.runtime.Budget;
import dev.rappel.ansible.jinja.runtime.Evaluation;
import dev.rappel.ansible.jinja.runtime.FileSearch;
import dev.rappel.ansible.jinja.runtime.JinjaContext;
import dev.rappel.ansible.jinja.runtime.JinjaException;
import dev.rappel.ansible.jinja.runtime.Syntax;
import dev.rappel.ansible.jinja.runtime.TemplateLoader;
import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.inventory.config.AnsibleConfig;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.EmbeddedPosition;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.Vault;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds, reads and renders files on the controller. It is thread-safe, and reads a file again once it has changed. */
public final class LocalFiles implements TemplateLoader {
    private record Content(FileTime modified, long size, SourceText source) {}

    private record TemplateKey(SourceText source, Syntax syntax, boolean included) {}

    private final Vault vault;
    private final String managedText;
    private final Map<Path, Content> contents;
    private final Map<TemplateKey, JinjaTemplate> templates;
    private final Set<Path> used;
    private final Optional<FileSearch> search;

    public LocalFiles(Vault vault) {
        this(vault, AnsibleConfig.NONE);
    }

    public LocalFiles(Vault vault, AnsibleConfig config) {
        this.vault = vault;
        this.managedText = config.managedText();
        this.contents = new ConcurrentHashMap<>();
        this.templates = new ConcurrentHashMap<>();
        this.used = ConcurrentHashMap.newKeySet();
        this.search = Optional.empty();
    }

    private LocalFiles(LocalFiles shared, FileSearch search) {
        this.vault = shared.vault;
        this.managedText = shared.managedText;
        this.contents = shared.contents;
        this.templates = shared.templates;
        this.used = new HashSet<>();
        this.search = Optional.of(search);
    }

    /** Returns a view that reports the files that it reads, instead of adding them to {@link #used}. */
    public LocalFiles reportingTo(FileSearch other) {
        return new LocalFiles(this, other);
    }

    @Override
    public Optional<FileSearch> search() {
        return search;
    }

    @Override
    public String managedText() {
        return managedText;
    }

    /** Returns the text of a file, as a secret if it is encrypted. */
    public Binding text(Path file, SourceSpan use) {
        try {
            return new Binding.Known(text(file));
        } catch (JinjaException e) {
            return new Binding.Failed(e.toDiagnostic(use, false));
        }
    }

    /** Compiles a template file with the default delimiters, or reports why it cannot be read or parsed. */
    public Optional<JinjaTemplate> template(Path file, DiagnosticCollector problems) {
        try {
            return Optional.of(compile(file, Syntax.DEFAULT, false));
        } catch (JinjaException e) {
            problems.add(e.toDiagnostic(new SourceText(file.toString(), "").all(), false));
            return Optional.empty();
        }
    }

    /**
     * Renders a file as the {@code template} module does.
     *
     * @param options the module's delimiters, {@code trim_blocks}, {@code lstrip_blocks} and {@code newline_sequence};
     *     also its {@code src} and {@code dest}, for {@code template_path} and {@code template_destpath}
     */
    public Binding render(Path template, JinjaContext context, SequencedMap<String, Value> options, SourceSpan use) {
        Evaluation evaluation = new Evaluation(context, false);
        evaluation.markImpure();
        return evaluation.run(() -> TemplateFiles.renderForModule(template, options, evaluation), use, false);
    }

    /** Returns the files read so far. */
    public Set<Path> used() {
        return Set.copyOf(used);
    }

    @Override
    public Value text(Path file) {
        search.ifPresent(found -> found.data(file));
        SourceText source = read(file);
        Value text = new Value.Text(source.text());
        return source.isDecrypted() ? new Value.Secret(text) : text;
    }

    @Override
    public JinjaTemplate compile(Path file, Syntax syntax, boolean included) {
        search.ifPresent(found -> found.source(file));
        SourceText source = read(file);
        return templates.computeIfAbsent(
                new TemplateKey(source, syntax, included),
                _ -> new JinjaTemplate(
                        JinjaTemplate.Kind.FILE,
                        source.text(),
                        EmbeddedPosition.verbatim(source.all()),
                        syntax,
                        included));
    }

    private SourceText read(Path file) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            Content cached = contents.get(file);
            if (cached != null
                    && cached.modified().equals(attributes.lastModifiedTime())
                    && cached.size() == attributes.size()) {
                used.add(file);
                return cached.source();
            }
            if (!attributes.isRegularFile()) {
                throw JinjaException.unreadable(file + " is not a regular file");
            }
            if (attributes.size() > Budget.MAX_SIZE) {
                throw JinjaException.limit(file + " is too large", Budget.MAX_SIZE);
            }
            SourceText source = decrypt(file, Files.readString(file));
            contents.put(file, new Content(attributes.lastModifiedTime(), attributes.size(), source));
            used.add(file);
            return source;
        } catch (NoSuchFileException _) {
            throw JinjaException.unreadable(file + " does not exist");
        } catch (CharacterCodingException _) {
            throw JinjaException.notUtf8(file);
        } catch (IOException e) {
            throw JinjaException.unreadable("cannot read " + file + ": " + e);
        }
    }

    private SourceText decrypt(Path file, String text) {
        if (!text.startsWith(VaultDetector.HEADER)) {
            return new SourceText(file.toString(), text);
        }
        return SourceText.decrypted(
                file.toString(),
                vault.decryptValue(text)
                        .orElseThrow(() -> JinjaException.unreadable(
                                "cannot decrypt " + file + ": " + vault.valueFailureReason())));
    }
}
