package dev.rappel.modules.etcd.member.discovery;

import static java.util.Objects.requireNonNull;

import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.kubelet.ManifestDirectory;
import dev.rappel.modules.kubelet.PodDefinition;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The manifest of a member's static pod among the other files of its directory.
 *
 * @param file the name of the member's own manifest
 * @param texts the content of that file and of the others that mention etcd, by name
 */
public record PodManifests(String directory, String file, Map<String, String> texts) {

    /** Returns empty unless the member is a static pod. */
    public static Optional<PodManifests> of(Member member) {
        return member.pod()
                .flatMap(pod -> member.files().stream()
                        .filter(file -> file.role() == MemberFile.Role.MANIFEST)
                        .findFirst()
                        .map(own -> {
                            Map<String, String> texts = new HashMap<>(pod.node().otherManifests());
                            texts.put(pod.name(), own.text());
                            return new PodManifests(
                                    requireNonNull(Path.of(pod.manifest()).getParent())
                                            .toString(),
                                    pod.name(),
                                    texts);
                        }));
    }

    private ManifestDirectory asRead() {
        SortedMap<String, PodDefinition> files = new TreeMap<>();
        texts.forEach((name, text) -> files.put(name, PodDefinition.of(text)));
        return new ManifestDirectory(files);
    }

    public String path(String name) {
        return directory + "/" + name;
    }

    /** Returns the name of another file from which the kubelet runs the member instead. */
    public Optional<String> winner() {
        ManifestDirectory files = asRead();
        return switch (files.outcome(file)) {
            case ManifestDirectory.Runs _, ManifestDirectory.Unknown _ -> Optional.empty();
            case ManifestDirectory.Overridden(String winner) -> Optional.of(winner);
            case ManifestDirectory.Skipped _ ->
                strays().stream().filter(files.running()::containsKey).findFirst();
        };
    }

    /** Returns why the kubelet skips the member's own manifest. */
    public Optional<String> whySkipped() {
        return asRead().outcome(file) instanceof ManifestDirectory.Skipped(String why)
                ? Optional.of(why)
                : Optional.empty();
    }

    /** Returns the other files that define the same pod, or another pod that runs a member. A gateway has a subcommand. */
    public List<String> strays() {
        ManifestDirectory files = asRead();
        return files.files().entrySet().stream()
                .filter(other -> !other.getKey().equals(file))
                .filter(other -> files.duplicatesOf(file).contains(other.getKey())
                        || (other.getValue() instanceof PodDefinition.Valid pod
                                && pod.containers().stream()
                                        .anyMatch(container -> container
                                                        .binary()
                                                        .equals("etcd")
                                                && container.subcommand().isEmpty())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns why the member cannot be changed through its own manifest, because of another file. */
    Optional<HostProblem> strayProblem() {
        ManifestDirectory files = asRead();
        List<String> strays = strays();
        if (strays.isEmpty()) {
            return Optional.empty();
        }
        String what = winner().map(
                        winner -> "the kubelet runs the member from " + path(winner) + " instead of " + path(file))
                .orElseGet(() -> "the kubelet has several etcd manifests: " + path(file) + " and "
                        + strays.stream().map(this::path).collect(Collectors.joining(" and ")));
        // Without a valid manifest of its own, the member depends on the copy.
        if (whySkipped().isPresent()) {
            return Optional.of(new HostProblem(
                    what + ", which it cannot use: " + whySkipped().get(),
                    "repair " + path(file) + ", and keep the copy until then; " + StaticPod.EDIT_CAUTION));
        }
        boolean onlyCopies = files.duplicatesOf(file).containsAll(strays);
        String commands = strays.stream()
                .map(stray -> "\nrappel exec HOSTS -i INVENTORY -b -m file -a "
                        + ShellWords.quote("state=absent path=" + ShellWords.quote(path(stray))))
                .collect(Collectors.joining());
        return Optional.of(new HostProblem(
                what,
                (onlyCopies
                                ? "remove the copy"
                                : "Rappel manages only one etcd pod on a node; if the other is a leftover, remove it")
                        + ". That restarts the member, so let Rappel take these hosts one at a time:" + commands));
    }
}
