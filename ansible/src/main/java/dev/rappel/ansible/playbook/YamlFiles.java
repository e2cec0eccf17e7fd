package dev.rappel.ansible.playbook;

import dev.rappel.ansible.task.Nodes;
import dev.rappel.ansible.task.Refusal;
import dev.rappel.ansible.vars.Layer;
import dev.rappel.engine.inventory.InventoryVariable;
import dev.rappel.engine.inventory.VariableFile;
import dev.rappel.engine.inventory.VaultDetector;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import dev.rappel.engine.value.Vault;
import dev.rappel.engine.value.YamlErrorCode;
import dev.rappel.engine.value.YamlNode;
import dev.rappel.engine.value.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Loads and caches the YAML files of a playbook and its roles. Thread-safe, since {@code include_vars} loads late. */
final class YamlFiles {
    static final List<String> EXTENSIONS = List.of(".yml", ".yaml", ".json");

    private static final long MAX_DIGESTED_SIZE = 64L << 20;

    /** Separates a path from a digest in a version. */
    private static final String REWRITTEN = " with the digest ";

    private final Vault vault = Vault.current();
    private final Consumer<Path> onLoad;
    private final Map<Path, Loaded<Optional<YamlNode>>> documents = new ConcurrentHashMap<>();
    private final Map<Path, Loaded<Variables>> variables = new ConcurrentHashMap<>();

    /** The first contents of variable files, which every lookup of a variable may ask for. */
    private final Map<String, Layer> layers = new ConcurrentHashMap<>();

    /** The later contents of variable files, by version. */
    private final Map<String, Loaded<Variables>> rewritten = new ConcurrentHashMap<>();

    /** @param digest that of the file when it was loaded */
    private record Variables(List<InventoryVariable> definitions, Layer layer, String digest) {}

    private record Loaded<T>(T content, Optional<Diagnostic> error) {
        Loaded(T content, DiagnosticCollector problems) {
            // As in Ansible, the last of two equal keys wins.
            this(
                    content,
                    problems.sorted().stream()
                            .filter(problem -> problem.severity() == Diagnostic.Severity.ERROR
                                    && problem.code() != YamlErrorCode.DUPLICATE_KEY)
                            .findFirst());
        }

        T get() throws Refusal {
            if (error.isPresent()) {
                throw new Refusal(error.get());
            }
            return content;
        }
    }

    YamlFiles(Consumer<Path> onLoad) {
        this.onLoad = onLoad;
    }

    /** Returns the file's content; empty if it has none. */
    Optional<YamlNode> document(Path file) throws Refusal {
        return documents
                .computeIfAbsent(
                        file,
                        _ -> load(
                                file,
                                problems -> new SourceTextReader()
                                        .read(file, problems)
                                        .flatMap(source -> parse(source, problems))))
                .get();
    }

    Optional<YamlNode> document(SourceText source, Path file) throws Refusal {
        return load(file, problems -> parse(source, problems)).get();
    }

    private static Optional<YamlNode> parse(SourceText source, DiagnosticCollector problems) {
        return VaultDetector.isClear(source, problems)
                ? YamlReader.read(source, YamlReader.Dialect.VARIABLES, problems)
                        .filter(root -> !Nodes.isNull(root))
                : Optional.empty();
    }

    /** Returns the elements of a file that must hold a list. */
    List<YamlNode> list(Path file, String what) throws Refusal {
        return list(document(file), what);
    }

    static List<YamlNode> list(Optional<YamlNode> root, String what) throws Refusal {
        if (root.isPresent() && !(root.get() instanceof YamlNode.Sequence)) {
            throw Refusal.malformed("expected a list of " + what, Nodes.start(root.get()));
        }
        return root.map(Nodes::elements).orElse(List.of());
    }

    Layer variables(Path file) throws Refusal {
        return variableFile(file).layer();
    }

    List<InventoryVariable> definitions(Path file) throws Refusal {
        return variableFile(file).definitions();
    }

    boolean isLoaded(Path file) {
        return variables.containsKey(file);
    }

    /** Loads what a variable file holds now, and returns its version: its path, unless it has been rewritten. */
    String loadVersion(Path file) {
        String digest = digest(file);
        if (firstVersion(file).content().digest().equals(digest)) {
            return file.toString();
        }
        String version = file + REWRITTEN + digest;
        rewritten.computeIfAbsent(version, _ -> loadVariables(file));
        return version;
    }

    Layer variablesOf(String version) throws Refusal {
        Layer layer = layers.get(version);
        if (layer == null) {
            layer = version(version).layer();
            if (!version.contains(REWRITTEN)) {
                layers.put(version, layer);
            }
        }
        return layer;
    }

    List<InventoryVariable> definitionsOf(String version) throws Refusal {
        return version(version).definitions();
    }

    /** A version that another process has loaded stands for the file as it is now. */
    private Variables version(String version) throws Refusal {
        Loaded<Variables> later = rewritten.get(version);
        return later != null ? later.get() : variableFile(fileOf(version));
    }

    static Path fileOf(String version) {
        int end = version.lastIndexOf(REWRITTEN);
        return Path.of(end < 0 ? version : version.substring(0, end));
    }

    /** Returns empty text for a file that is unreadable, special or too large to load. */
    private static String digest(Path file) {
        try {
            return Files.isRegularFile(file) && Files.size(file) <= MAX_DIGESTED_SIZE
                    ? Sha256.of(Files.readAllBytes(file))
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }

    private Variables variableFile(Path file) throws Refusal {
        return firstVersion(file).get();
    }

    private Loaded<Variables> firstVersion(Path file) {
        return variables.computeIfAbsent(file, this::loadVariables);
    }

    private Loaded<Variables> loadVariables(Path file) {
        return load(file, problems -> {
            String digest = digest(file);
            List<InventoryVariable> definitions = VariableFile.read(file, problems);
            return new Variables(definitions, Layer.of(definitions), digest);
        });
    }

    /** Returns the {@code vars} of a play, role, block or task. */
    static Layer variables(YamlNode.Mapping owner) throws Refusal {
        return Layer.of(definitions(owner));
    }

    static List<InventoryVariable> definitions(YamlNode.Mapping owner) throws Refusal {
        List<InventoryVariable> definitions = new ArrayList<>();
        // Up to ansible-core 2.17, it may be a list of mappings.
        for (YamlNode vars : Nodes.elements(owner, "vars")) {
            definitions.addAll(definitionsIn(Nodes.mapping(vars, "`vars`")));
        }
        return definitions;
    }

    static List<InventoryVariable> definitionsIn(YamlNode.Mapping variables) throws Refusal {
        DiagnosticCollector problems = new DiagnosticCollector();
        return new Loaded<>(VariableFile.variables(variables, problems), problems).get();
    }

    private <T> Loaded<T> load(Path file, Function<DiagnosticCollector, T> reader) {
        onLoad.accept(file);
        DiagnosticCollector problems = new DiagnosticCollector();
        return new Loaded<>(vault.whileUnlocked(() -> reader.apply(problems)), problems);
    }

    /** Returns the YAML files in a directory, sorted by path. */
    static List<Path> under(Path directory, int depth) {
        return under(directory, depth, name -> EXTENSIONS.stream().anyMatch(name::endsWith));
    }

    /** Returns the files in a directory whose names pass a test, sorted by path. */
    static List<Path> under(Path directory, int depth, Predicate<String> isSelected) {
        try (Stream<Path> files = Files.walk(directory, depth, FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> isSelected.test(String.valueOf(file.getFileName())))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException missing) {
            return List.of();
        }
    }

    /** Returns the first of the directories that has the file. */
    static Optional<Path> find(List<Path> directories, String name) {
        try {
            return directories.stream()
                    .map(directory -> directory.resolve(name).normalize())
                    .filter(Files::isRegularFile)
                    .findFirst();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    static Diagnostic missing(String name, SourceSpan span) {
        return Diagnostic.error(PlaybookErrorCode.NO_SUCH_FILE, "file `" + name + "` does not exist", span);
    }

    static Path directoryOf(Path file) {
        return file.resolveSibling("");
    }
}
