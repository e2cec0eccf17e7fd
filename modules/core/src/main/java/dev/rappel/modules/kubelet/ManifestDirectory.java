package dev.rappel.modules.kubelet;

import dev.rappel.modules.ScriptFactory;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The kubelet's directory of static pod manifests, as it is or as planned edits leave it.
 *
 * <p>The kubelet reads every file whose name does not begin with a dot, whatever its extension, and skips those that are
 * invalid. If several define a pod of the same name, it runs the one whose file name sorts last, so {@code etcd.yaml.bak}
 * overrides {@code etcd.yaml} (pkg/kubelet/config/file.go). Right after a file is written, the kubelet runs that one until
 * it lists the directory again.
 *
 * @param files by name
 */
public record ManifestDirectory(SortedMap<String, PodDefinition> files) {

    /** Defines the shell function {@code manifest_directories}, which prints the paths of such directories. */
    public static final String SEARCH = ScriptFactory.text(ManifestDirectory.class, "directories.sh");

    /** What the kubelet does with one file. */
    public sealed interface Outcome {}

    public record Runs(PodDefinition.Valid pod) implements Outcome {}

    /** @param winner the file from which the kubelet runs this pod instead */
    public record Overridden(String winner) implements Outcome {}

    public record Skipped(String why) implements Outcome {}

    public record Unknown() implements Outcome {}

    public ManifestDirectory {
        files = new TreeMap<>(files);
        files.keySet().removeIf(ManifestDirectory::ignores);
        files = Collections.unmodifiableSortedMap(files);
    }

    /** Whether the kubelet ignores a file of this name. */
    public static boolean ignores(String name) {
        return name.startsWith(".");
    }

    public ManifestDirectory with(String name, PodDefinition content) {
        SortedMap<String, PodDefinition> edited = new TreeMap<>(files);
        edited.put(name, content);
        return new ManifestDirectory(edited);
    }

    public ManifestDirectory without(String name) {
        SortedMap<String, PodDefinition> edited = new TreeMap<>(files);
        edited.remove(name);
        return new ManifestDirectory(edited);
    }

    public Outcome outcome(String name) {
        return switch (files.get(name)) {
            case null -> new Skipped("it does not exist, or its name begins with a dot");
            case PodDefinition.Invalid(String why) -> new Skipped(why);
            case PodDefinition.Unknown _ -> new Unknown();
            case PodDefinition.Valid pod -> {
                String winner = definitionsOf(pod).getLast();
                yield winner.equals(name) ? new Runs(pod) : new Overridden(winner);
            }
        };
    }

    /** Returns the pods that the kubelet runs, by the name of their file. */
    public NavigableMap<String, PodDefinition.Valid> running() {
        NavigableMap<String, PodDefinition.Valid> running = new TreeMap<>();
        for (String name : files.keySet()) {
            if (outcome(name) instanceof Runs(PodDefinition.Valid pod)) {
                running.put(name, pod);
            }
        }
        return running;
    }

    /** Returns the other files that define the same pod as this one. */
    public List<String> duplicatesOf(String name) {
        return files.get(name) instanceof PodDefinition.Valid pod
                ? definitionsOf(pod).stream()
                        .filter(other -> !other.equals(name))
                        .toList()
                : List.of();
    }

    private List<String> definitionsOf(PodDefinition.Valid pod) {
        return files.entrySet().stream()
                .filter(file -> file.getValue() instanceof PodDefinition.Valid other
                        && other.name().equals(pod.name()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
