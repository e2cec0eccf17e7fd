package dev.rappel.engine.inventory.read;

import dev.rappel.engine.inventory.DirectoryListing;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.InventoryErrorCode;
import dev.rappel.engine.inventory.InventoryYamlParser;
import dev.rappel.engine.inventory.TextPositions;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DidYouMean;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.engine.text.SourceSpan;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.SourceTextReader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the sources passed with {@code -i}: files, directories and comma-separated host lists.
 * Later sources add to earlier ones and override their variables.
 *
 * <p>The extension determines the format: {@code .yml}, {@code .yaml} and {@code .json} are YAML,
 * and others are INI. Without an extension, the format is detected from the content. Directories
 * are read recursively in name order, skipping what Ansible skips: hidden files, {@code
 * group_vars}, {@code host_vars}, and extensions such as {@code .cfg}, {@code .bak} and {@code
 * .txt}.
 */
public final class InventoryReader {
    /**
     * Names that are skipped in an inventory directory. The last two come from {@code ignore_patterns} in Kubespray's
     * ansible.cfg.
     */
    private static final Set<String> IGNORED_NAMES =
            Set.of("group_vars", "host_vars", "vars_plugins", "artifacts", "credentials");

    private static final List<String> IGNORED_SUFFIXES =
            List.of(".pyc", ".pyo", ".swp", ".bak", "~", ".rpm", ".md", ".txt", ".rst", ".orig", ".cfg", ".retry");
    private static final Set<String> YAML_EXTENSIONS = Set.of(".yml", ".yaml", ".json");
    private static final int MAX_DEPTH = 20;

    /**
     * Matches text that occurs only in inventories. A file that matches is never skipped because of errors, since its
     * hosts would be silently lost.
     */
    private static final Pattern INVENTORY_MARKER = Pattern.compile(
            "^[ \\t]*+\\[[^]\\s]++][ \\t]*+(#.*)?$|\\bansible_\\w++[\"']?[ \\t]*+[=:]"
                    + "|\\b(hosts|children|_meta)[\"']?[ \\t]*+:|^plugin[ \\t]*+:",
            Pattern.MULTILINE);

    private final DiagnosticCollector problems;
    private final InventoryDraft draft;
    private final List<Path> varsDirectories = new ArrayList<>();

    private final Duration scriptTimeout;
    private final List<String> ignoredSuffixes;

    private InventoryReader(Duration scriptTimeout, List<String> ignoredSuffixes, DiagnosticCollector problems) {
        this.ignoredSuffixes = ignoredSuffixes.isEmpty() ? IGNORED_SUFFIXES : ignoredSuffixes;
        this.scriptTimeout = scriptTimeout;
        this.problems = problems;
        this.draft = new InventoryDraft(problems);
    }

    /**
     * Merges all sources into one inventory. The result may be incomplete; check {@link
     * DiagnosticCollector#hasErrors} before using it.
     *
     * @param sources the arguments of {@code -i}: paths, or host lists with at least one comma
     */
    public static Inventory read(List<String> sources, DiagnosticCollector problems) {
        return read(sources, Set.of(), Duration.ZERO, problems);
    }

    /**
     * Merges all sources into one inventory, running inventory scripts.
     *
     * @param runnable the sources whose scripts may be run; a script in any other source is an error
     */
    public static Inventory read(
            List<String> sources, Set<String> runnable, Duration scriptTimeout, DiagnosticCollector problems) {
        return read(sources, runnable, scriptTimeout, List.of(), problems);
    }

    /** @param ignoredSuffixes the endings of the names to skip in a directory; empty for Ansible's default */
    public static Inventory read(
            List<String> sources,
            Set<String> runnable,
            Duration scriptTimeout,
            List<String> ignoredSuffixes,
            DiagnosticCollector problems) {
        return new InventoryReader(scriptTimeout, ignoredSuffixes, problems).all(sources, runnable);
    }

    /** Reads an in-memory inventory, whose name determines its format. */
    public static Inventory read(SourceText source, DiagnosticCollector problems) {
        InventoryReader reader = new InventoryReader(Duration.ZERO, List.of(), problems);
        reader.text(source, DirectoryListing.extension(source.name()), true);
        reader.draft.undefined.resolve(reader.draft);
        return reader.draft.build(List.of());
    }

    private Inventory all(List<String> sources, Set<String> runnable) {
        int first = problems.size();
        List<String> emptySources = new ArrayList<>();
        for (String source : sources) {
            int before = draft.entryCount();
            int problemsBefore = problems.size();
            Optional<Path> given = path(source);
            if (given.isEmpty()) {
                continue;
            }
            Path path = given.get();
            if (source.indexOf(',') >= 0 && !Files.exists(path)) {
                inline(new SourceText("-i", source));
            } else if (Files.isDirectory(path)) {
                varsDirectories.add(path);
                readDirectory(path, 0, runnable.contains(source));
            } else {
                Path parent = path.getParent();
                varsDirectories.add(parent == null ? LocalPaths.of("") : parent);
                file(path, true, runnable.contains(source));
            }
            if (draft.entryCount() == before && problems.size() == problemsBefore) {
                emptySources.add(source);
            }
        }
        draft.undefined.resolve(draft);
        emptySources.forEach(this::noHosts);
        if (draft.hosts.isEmpty() && problems.size() == first && !sources.isEmpty()) {
            noHosts(String.join(", ", sources));
        }
        warnAboutNameClashes();
        return draft.build(varsDirectories);
    }

    /** Parses a path. An empty one is rejected, since it would resolve to the working directory. */
    private Optional<Path> path(String source) {
        if (source.isBlank()) {
            problems.add(Diagnostic.error(InventoryErrorCode.NOT_FOUND, "empty inventory path")
                    .note("the argument of `-i` is empty")
                    .help("for the current directory, use `-i .`"));
            return Optional.empty();
        }
        try {
            return Optional.of(LocalPaths.of(source));
        } catch (InvalidPathException e) {
            problems.add(Diagnostic.error(InventoryErrorCode.NOT_FOUND, "`" + source + "` is not a valid path")
                    .note("it contains characters that the current locale cannot encode")
                    .help("run with `LC_ALL=C.UTF-8`"));
            return Optional.empty();
        }
    }

    /**
     * Reports a source that defines no hosts. This is only a warning if other sources define hosts, since the empty
     * source may be a placeholder.
     */
    private void noHosts(String source) {
        String title = "no hosts found in `" + source + "`";
        Diagnostic none = draft.hosts.isEmpty()
                ? Diagnostic.error(InventoryErrorCode.NO_HOSTS, title)
                : Diagnostic.warning(InventoryErrorCode.NO_HOSTS, title);
        problems.add(
                Files.isDirectory(LocalPaths.of(source))
                        ? none.note("in a directory, hidden files and names ending in "
                                + (ignoredSuffixes.equals(IGNORED_SUFFIXES)
                                        ? ".cfg, .bak, .txt, .md or ~"
                                        : String.join(", ", ignoredSuffixes))
                                + " are skipped")
                        : none.help("list one host per line"));
    }

    /**
     * Warns about hosts with the same name as a group, since Ansible assigns their variables to the
     * group.
     */
    private void warnAboutNameClashes() {
        for (InventoryDraft.DraftHost host : draft.hosts.values()) {
            InventoryDraft.DraftGroup group = draft.groups.get(host.name);
            if (group != null) {
                Diagnostic both = Diagnostic.warning(
                                InventoryErrorCode.GROUP_AND_HOST,
                                "`" + host.name + "` is both a host and a group",
                                host.declared)
                        .note("in a pattern, the name refers to the host");
                SourceSpan span = group.declared;
                problems.add(
                        (span == null ? both : both.related(span, "the group")).help("rename the host or the group"));
            }
        }
    }

    private void inline(SourceText list) {
        String text = list.text();
        InventoryDraft.DraftGroup group = draft.known(HostGroup.UNGROUPED);
        int from = 0;
        while (from <= text.length()) {
            int comma = text.indexOf(',', from);
            int end = comma < 0 ? text.length() : comma;
            int start = from;
            while (start < end && Character.isWhitespace(text.charAt(start))) {
                start++;
            }
            int stop = end;
            while (stop > start && Character.isWhitespace(text.charAt(stop - 1))) {
                stop--;
            }
            if (start < stop) {
                draft.hosts(text.substring(start, stop), TextPositions.of(list.span(start, stop)), group);
            }
            from = end + 1;
        }
    }

    private void readDirectory(Path directory, int depth, boolean runScripts) {
        if (depth > MAX_DEPTH) {
            problems.add(Diagnostic.error(
                    InventoryErrorCode.TOO_LARGE, "`" + DirectoryListing.shown(directory) + "` is nested too deeply"));
            return;
        }
        for (String name : DirectoryListing.of(directory, problems)) {
            if (name.startsWith(".")
                    || IGNORED_NAMES.contains(name)
                    || ignoredSuffixes.stream().anyMatch(name::endsWith)) {
                continue;
            }
            Path path = directory.resolve(name);
            if (Files.isDirectory(path)) {
                readDirectory(path, depth + 1, runScripts);
            } else {
                file(path, false, runScripts);
            }
        }
    }

    /**
     * @param named whether the user passed the file itself rather than its directory
     */
    private void file(Path path, boolean named, boolean runScripts) {
        String extension = DirectoryListing.extension(String.valueOf(path.getFileName()));
        if (extension.equals(".toml")) {
            problems.add(Diagnostic.error(
                            InventoryErrorCode.KIND_REFUSED,
                            "`" + DirectoryListing.shown(path) + "` is TOML, which is not supported")
                    .help(asYaml(path)));
            return;
        }
        if (!Files.exists(path) && !SourceTextReader.isFileDescriptor(path)) {
            notFound(path);
            return;
        }
        if (LocalProgram.isProgram(path)) {
            if (runScripts && Files.isExecutable(path)) {
                runScript(path);
            } else {
                problems.add(notRun(DirectoryListing.shown(path)));
            }
            return;
        }
        InventoryYamlParser.source(path, problems).ifPresent(source -> text(source, extension, named));
    }

    private void notFound(Path path) {
        Diagnostic missing = Diagnostic.error(
                InventoryErrorCode.NOT_FOUND, "inventory not found: `" + DirectoryListing.shown(path) + "`");
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null && Files.isDirectory(parent)) {
            Optional<String> close = DidYouMean.closest(
                    String.valueOf(path.getFileName()), DirectoryListing.of(parent, new DiagnosticCollector()));
            if (close.isPresent()) {
                missing = missing.help(
                        "did you mean `" + DirectoryListing.shown(path.resolveSibling(close.get())) + "`?");
            }
        }
        problems.add(missing.help("for a host list, add a comma: `-i " + path.getFileName() + ",`"));
    }

    private static String asYaml(Path path) {
        return "convert it to YAML: `ansible-inventory -i "
                + DirectoryListing.shown(path)
                + " --list --export --yaml > hosts.yml`";
    }

    private void runScript(Path script) {
        try {
            YamlInventoryReader.read(new InventoryScript(script, scriptTimeout).list(), draft, true);
        } catch (Failure failure) {
            problems.add(Diagnostic.error(InventoryErrorCode.KIND_REFUSED, failure.what())
                    .help(failure.help()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problems.add(Diagnostic.error(InventoryErrorCode.KIND_REFUSED, "`" + script + "` was interrupted"));
        }
    }

    private static Diagnostic notRun(String name) {
        return Diagnostic.error(InventoryErrorCode.KIND_REFUSED, "`" + name + "` is a program, and was not run")
                .help("to use it as an inventory script, make it executable (`chmod +x`) and pass it with `-i`");
    }

    private void text(SourceText source, String extension, boolean named) {
        if (source.text().startsWith("#!")) {
            problems.add(notRun(source.name()).at(source.span(0, 2)));
        } else if (!named && isUnrelatedFile(source, extension)) {
            problems.add(Diagnostic.warning(
                            InventoryErrorCode.KIND_REFUSED,
                            "`" + source.name() + "` is not an inventory and is skipped")
                    .note("the file defines no groups and has lines that are not hosts"));
        } else {
            read(source, extension, draft, named);
        }
    }

    private static void read(SourceText source, String extension, InventoryDraft into, boolean named) {
        if (YAML_EXTENSIONS.contains(extension.toLowerCase(Locale.ROOT))
                || (extension.isEmpty() && looksLikeYaml(source))) {
            YamlInventoryReader.read(source, into, named);
        } else {
            IniInventoryReader.read(source, into);
        }
    }

    /**
     * Whether a file in an inventory directory is unrelated, such as a README, Makefile or key.
     * Ansible skips these too.
     */
    private static boolean isUnrelatedFile(SourceText source, String extension) {
        if (INVENTORY_MARKER.matcher(source.text()).find()) {
            return false;
        }
        DiagnosticCollector own = new DiagnosticCollector();
        read(source, extension, new InventoryDraft(own), false);
        return own.hasErrors();
    }

    /** Detects YAML from the first line that is not blank or a comment. */
    private static boolean looksLikeYaml(SourceText source) {
        for (int number = 1; number <= source.lineCount(); number++) {
            String line = source.lineText(number).strip();
            if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith(";")) {
                return line.startsWith("---")
                        || line.startsWith("{")
                        || line.startsWith("%YAML")
                        || line.matches("(\"[^\"]*\"|'[^']*'|[^\\s\\[:=]+)\\s*:(\\s.*)?");
            }
        }
        return false;
    }
}
