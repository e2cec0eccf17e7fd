package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.kubelet.ManifestDirectory;
import dev.rappel.modules.kubelet.PodDefinition;
import dev.rappel.modules.systemd.ProcessFinder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The static pods of a host, as reported by {@code static-pods.sh} or as planned changes leave them.
 *
 * @param directories the configured name of each directory that the kubelet may read, by that name and by its real path
 */
record StaticPods(boolean kubeletRuns, Map<HostPath, HostPath> directories, List<Installed> manifests) {

    private static final String SCRIPT =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(StaticPods.class, "static-pods.sh");

    /**
     * A manifest in one of the directories.
     *
     * @param target its path with links resolved
     */
    record Installed(PodManifest manifest, HostPath target) {
        boolean isChangedBy(FileChange change) {
            return change.covers(manifest.path()) || change.covers(target);
        }
    }

    static StaticPods query(HostAccess host) throws Failure, InterruptedException {
        KeywordLines lines =
                KeywordLines.parse(SafetyQuery.of("the static pods", SCRIPT).output(host));
        Map<HostPath, HostPath> directories = new HashMap<>();
        for (String line : lines.all("directory")) {
            String[] names = line.split("\t", -1);
            Stream.of(names).forEach(name -> directories.put(path(name), path(names[0])));
        }
        List<Installed> manifests = new ArrayList<>();
        for (String line : lines.all("manifest")) {
            String[] fields = line.split("\t", -1);
            if (fields.length == 3) {
                Optional<String> text = Optional.of(fields[2])
                        .filter(content -> !content.equals("-"))
                        .map(content -> new String(Base64.getDecoder().decode(content), StandardCharsets.UTF_8));
                manifests.add(new Installed(new PodManifest(path(fields[0]), text), path(fields[1])));
            }
        }
        return new StaticPods(lines.all("kubelet").contains("running"), directories, manifests);
    }

    private static HostPath path(String text) {
        return new HostPath("/").leadsTo(text);
    }

    /** Returns the manifests that a change affects, as they are now. */
    List<PodManifest> changedBy(FileChange change) {
        return manifests.stream()
                .filter(installed -> installed.isChangedBy(change))
                .map(Installed::manifest)
                .toList();
    }

    /** Returns the manifests that a change writes, under the paths at which the kubelet reads them. */
    List<PodManifest> writtenBy(FileChange change) {
        if (change.kind() == FileChange.Kind.REMOVE) {
            return List.of();
        }
        Stream<HostPath> replaced = manifests.stream()
                .filter(installed -> installed.target().equals(change.place()))
                .map(installed -> installed.manifest().path());
        Stream<HostPath> watched = Stream.of(change.path(), change.place())
                .filter(file -> !ManifestDirectory.ignores(file.name()))
                .flatMap(file ->
                        Stream.ofNullable(directories.get(file.parent())).map(directory -> directory.in(file.name())));
        Optional<String> content = change.after().or(() -> change.sha256().flatMap(this::contentWith));
        return Stream.concat(replaced, watched)
                .distinct()
                .map(file -> new PodManifest(file, content))
                .toList();
    }

    /** A copy that the host makes itself is known only by its digest. */
    private Optional<String> contentWith(String sha256) {
        return manifests.stream()
                .flatMap(installed -> installed.manifest().content().stream())
                .filter(text -> Sha256.of(text.getBytes(StandardCharsets.UTF_8)).equals(sha256))
                .findFirst();
    }

    StaticPods after(List<FileChange> changes) {
        StaticPods pods = this;
        for (FileChange change : changes) {
            List<Installed> next = new ArrayList<>(pods.manifests);
            next.removeIf(installed -> installed.isChangedBy(change));
            pods.writtenBy(change).forEach(written -> next.add(new Installed(written, change.place())));
            pods = new StaticPods(kubeletRuns, directories, next);
        }
        return pods;
    }

    /** Returns the same pods, with the kubelet as planned acts leave it. */
    StaticPods withKubeletAfter(List<Act> earlier) {
        return new StaticPods(KubeletStarts.runsAfter(earlier, kubeletRuns), directories, manifests);
    }

    /** Returns the directory that has this manifest. */
    ManifestDirectory directoryOf(HostPath file) {
        SortedMap<String, PodDefinition> files = new TreeMap<>();
        manifests.stream()
                .map(Installed::manifest)
                .filter(manifest -> manifest.path().parent().equals(file.parent()))
                .forEach(manifest -> files.put(manifest.path().name(), manifest.definition()));
        return new ManifestDirectory(files);
    }

    ManifestDirectory.Outcome outcome(HostPath file) {
        return directoryOf(file).outcome(file.name());
    }

    /** Returns the manifests from which the kubelet runs, or may run, a pod that the guards know by this name. */
    List<PodManifest> running(String container) {
        return running().stream()
                .filter(manifest -> manifest.container().equals(container))
                .toList();
    }

    List<PodManifest> running() {
        return manifests.stream()
                .map(Installed::manifest)
                .filter(manifest -> switch (outcome(manifest.path())) {
                    case ManifestDirectory.Runs _, ManifestDirectory.Unknown _ -> true;
                    case ManifestDirectory.Overridden _, ManifestDirectory.Skipped _ -> false;
                })
                .toList();
    }
}
