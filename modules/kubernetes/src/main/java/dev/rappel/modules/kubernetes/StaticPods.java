package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.KeywordLines;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.systemd.ProcessFinder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The static pods of a host, as reported by {@code static-pods.sh}.
 *
 * @param directories the directories that the kubelet may read
 */
record StaticPods(boolean kubeletRuns, Set<HostPath> directories, List<Installed> manifests) {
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
        List<Installed> manifests = new ArrayList<>();
        for (String line : lines.all("manifest")) {
            String[] fields = line.split("\t", -1);
            if (fields.length == 3) {
                String text = new String(Base64.getDecoder().decode(fields[2]), StandardCharsets.UTF_8);
                manifests.add(new Installed(new PodManifest(path(fields[0]), text), path(fields[1])));
            }
        }
        return new StaticPods(
                lines.all("kubelet").contains("running"),
                lines.all("directory").stream().map(StaticPods::path).collect(Collectors.toSet()),
                manifests);
    }

    private static HostPath path(String text) {
        return new HostPath("/").leadsTo(text);
    }

    /** Whether the kubelet reads a file at this path. */
    boolean isWatched(HostPath file) {
        return directories.contains(file.parent()) && !file.name().startsWith(".");
    }
}
