package dev.rappel.engine.inventory;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Vault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code group_vars/} and {@code host_vars/} in a directory. For each group or host, only the
 * first of these that exists is read: {@code NAME} (a file or directory), {@code NAME.yml}, {@code
 * NAME.yaml}, {@code NAME.json}.
 */
record GroupAndHostVarsReader(Path baseDirectory) {
    private static final List<String> EXTENSIONS = List.of("", ".yml", ".yaml", ".json");
    private static final int MAX_DEPTH = 20;

    /** The variables found in a directory, by group and by host. */
    record Found(Path directory, Map<String, VariableLayers.Layer> groups, Map<String, VariableLayers.Layer> hosts) {
        void addGroup(List<VariableLayers.Layer> layers, String name) {
            add(layers, groups.get(name));
        }

        Found withGroups(Set<String> names, DiagnosticCollector problems) {
            Set<String> unread = new LinkedHashSet<>(names);
            unread.removeAll(groups.keySet());
            Map<String, VariableLayers.Layer> all = new LinkedHashMap<>(groups);
            all.putAll(new GroupAndHostVarsReader(directory)
                    .read("group_vars", VariableOrigin.Kind.GROUP_FILE, unread, problems));
            return new Found(directory, all, hosts);
        }

        boolean hasGroupEntry(String name) {
            Path varsPath = directory.resolve("group_vars");
            List<String> entries =
                    Files.isDirectory(varsPath) ? DirectoryListing.of(varsPath, new DiagnosticCollector()) : List.of();
            return EXTENSIONS.stream().anyMatch(extension -> entries.contains(name + extension));
        }

        boolean hasUndecryptedFiles() {
            return Stream.concat(groups.values().stream(), hosts.values().stream())
                    .anyMatch(layer -> !layer.undecrypted().isEmpty());
        }

        void addHost(List<VariableLayers.Layer> layers, String name) {
            add(layers, hosts.get(name));
        }

        private static void add(List<VariableLayers.Layer> layers, VariableLayers.@Nullable Layer layer) {
            if (layer != null) {
                layers.add(layer);
            }
        }
    }

    /**
     * Reads the directory, or reuses an earlier result for it. Several inventories and the playbook
     * often share a directory, and each error should be reported once.
     */
    Found read(Inventory.Members members, List<Found> previous, DiagnosticCollector problems) {
        Path varsPath = baseDirectory.toAbsolutePath().normalize();
        return previous.stream()
                .filter(found -> found.directory().equals(varsPath))
                .findFirst()
                .orElseGet(() -> read(varsPath, members, problems));
    }

    private Found read(Path varsPath, Inventory.Members members, DiagnosticCollector problems) {
        Set<String> hosts = new LinkedHashSet<>(members.hosts().keySet());
        hosts.addAll(members.shared().keySet());
        hosts.addAll(Inventory.LOCALHOST_NAMES);
        return new Found(
                varsPath,
                read(
                        "group_vars",
                        VariableOrigin.Kind.GROUP_FILE,
                        members.groups().keySet(),
                        problems),
                read("host_vars", VariableOrigin.Kind.HOST_FILE, hosts, problems));
    }

    private Map<String, VariableLayers.Layer> read(
            String kind, VariableOrigin.Kind origin, Set<String> names, DiagnosticCollector problems) {
        Path varsPath = baseDirectory.resolve(kind);
        if (!Files.isDirectory(varsPath)) {
            return Map.of();
        }
        // One listing instead of four file system lookups per host.
        Set<String> entries = new TreeSet<>(DirectoryListing.of(varsPath, problems));
        Map<String, VariableLayers.Layer> layers = new LinkedHashMap<>();
        if (entries.isEmpty()) {
            return Collections.unmodifiableMap(layers);
        }
        for (String name : names) {
            List<Path> files = files(varsPath, name, entries, problems);
            List<InventoryVariable> variables = new ArrayList<>();
            List<String> undecrypted = new ArrayList<>();
            files.forEach(file -> variables.addAll(variables(file, undecrypted, problems)));
            if (!variables.isEmpty() || !undecrypted.isEmpty()) {
                VariableLayers.Layer read = VariableLayers.Layer.of(new VariableOrigin(origin, name), variables);
                layers.put(name, new VariableLayers.Layer(read.origin(), read.variables(), undecrypted));
            }
        }
        return Collections.unmodifiableMap(layers);
    }

    /**
     * Reads a variable file. Without a vault password, an encrypted file is no error, because many inventories contain one
     * and a health check needs none of its variables. The plan decides whether a run can do without it.
     *
     * @param undecrypted receives the name of such a file
     */
    private static List<InventoryVariable> variables(
            Path file, List<String> undecrypted, DiagnosticCollector problems) {
        DiagnosticCollector found = new DiagnosticCollector();
        List<InventoryVariable> variables = VariableFile.read(file, found);
        for (Diagnostic problem : found.sorted()) {
            if (problem.code() == InventoryErrorCode.ENCRYPTED
                    && !Vault.current().hasPasswords()) {
                undecrypted.add(DirectoryListing.shown(file));
                problems.add(problem.asWarning()
                        .note("a run with changes is blocked if it may need a variable from this file"));
            } else {
                problems.add(problem);
            }
        }
        return variables;
    }

    private static List<Path> files(Path varsPath, String name, Set<String> entries, DiagnosticCollector problems) {
        List<String> candidates = EXTENSIONS.stream()
                .map(extension -> name + extension)
                .filter(entries::contains)
                .toList();
        if (candidates.isEmpty()) {
            return List.of();
        }
        Path chosen = varsPath.resolve(candidates.getFirst());
        boolean directory = Files.isDirectory(chosen);
        for (String other : candidates.subList(1, candidates.size())) {
            problems.add(shadowed(varsPath.resolve(other), chosen, directory));
        }
        List<Path> found = new ArrayList<>();
        if (directory) {
            collect(chosen, 0, found, problems);
        } else {
            found.add(chosen);
        }
        return Collections.unmodifiableList(found);
    }

    private static Diagnostic shadowed(Path file, Path chosen, boolean directory) {
        return Diagnostic.warning(
                        InventoryErrorCode.SHADOWED_FILE,
                        "`"
                                + DirectoryListing.shown(file)
                                + "` is ignored because `"
                                + chosen.getFileName()
                                + (directory ? "/" : "")
                                + "` takes precedence")
                .note("only the first file for a name is read, in this order: no extension, .yml, .yaml, .json")
                .help(directory ? "move the file into the directory" : "merge the files into one");
    }

    private static void collect(Path directory, int depth, List<Path> found, DiagnosticCollector problems) {
        if (depth > MAX_DEPTH) {
            problems.add(Diagnostic.error(
                    InventoryErrorCode.TOO_LARGE, "`" + DirectoryListing.shown(directory) + "` is nested too deeply"));
            return;
        }
        for (String name : DirectoryListing.of(directory, problems)) {
            if (name.startsWith(".") || name.endsWith("~")) {
                continue;
            }
            Path path = directory.resolve(name);
            String extension = DirectoryListing.extension(name);
            if (Files.isDirectory(path)) {
                if (extension.isEmpty()) {
                    collect(path, depth + 1, found, problems);
                }
            } else if (EXTENSIONS.contains(extension) && Files.isRegularFile(path)) {
                found.add(path);
            }
        }
    }
}
