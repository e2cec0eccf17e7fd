package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.Step;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.kubelet.ManifestDirectory;
import dev.rappel.modules.systemd.ProcessFinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the acts that change a static pod's manifest. The kubelet restarts or stops that pod by itself, some time
 * after the act.
 */
final class ManifestEdits {
    private static final String AWAIT =
            ProcessFinder.WITH_MANIFESTS + ScriptFactory.text(ManifestEdits.class, "await-kubelet.sh");

    /** Covers the kubelet's periodic listing of the directory (20 s) and a pod's default grace period (30 s). */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private static final List<HostPath> DEFAULT_DIRECTORIES = Stream.of(
                    "/etc/kubernetes/manifests",
                    "/var/lib/rancher/rke2/agent/pod-manifests",
                    "/var/lib/rancher/k3s/agent/pod-manifests")
            .map(HostPath::new)
            .toList();
    private static final Pattern DIRECTORY_NAME =
            Pattern.compile("(.*[-_.])?(manifests?|pods?)(\\.d)?|kubelet\\.d|static-?pods?");
    private static final Pattern FILE_NAME = Pattern.compile("(etcd|kube-apiserver)\\.(yaml|yml|json|manifest).*");

    private ManifestEdits() {}

    /** A manifest that an act changes. */
    private record Edit(PodManifest manifest, FileChange change) {}

    /** Whether the act may change a manifest, judging by paths and content alone. */
    static boolean isCandidate(Act act) {
        return !act.disrupts() && FileChange.of(act).stream().anyMatch(ManifestEdits::isCandidate);
    }

    static boolean isCandidate(FileChange change) {
        boolean unknownContent = change.before().isEmpty() && change.after().isEmpty();
        return DEFAULT_DIRECTORIES.stream().anyMatch(change::covers)
                || Stream.of(change.path(), change.place())
                        .anyMatch(path -> DIRECTORY_NAME
                                        .matcher(path.parent().name())
                                        .matches()
                                || DIRECTORY_NAME.matcher(path.name()).matches()
                                || (unknownContent
                                        && FILE_NAME.matcher(path.name()).matches()))
                || Stream.of(change.before(), change.after())
                        .anyMatch(text -> new PodManifest(change.path(), text).isPod());
    }

    /** Returns the act with a disruption for each pod whose manifest it changes. */
    static Act withDisruptions(Act act, StaticPods pods) {
        List<FileChange> changes = FileChange.of(act);
        SequencedMap<String, Edit> byContainer = new LinkedHashMap<>();
        for (FileChange change : changes) {
            List<PodManifest> affected = new ArrayList<>(pods.changedBy(change));
            if (affected.isEmpty() || change.after().isPresent()) {
                affected.addAll(pods.writtenBy(change));
            }
            affected.forEach(manifest -> byContainer.putIfAbsent(manifest.container(), new Edit(manifest, change)));
        }
        StaticPods after = pods.after(changes);
        Act result = act;
        for (Edit edit : byContainer.values()) {
            result = withDisruption(result, edit, after);
        }
        return result;
    }

    private static Act withDisruption(Act act, Edit edit, StaticPods after) {
        FileChange change = edit.change();
        String name = edit.manifest().container();
        Disruption.Target pod = new Disruption.Container(name);
        boolean removes = change.kind() == FileChange.Kind.REMOVE;
        boolean stops = removes && after.running(name).isEmpty();
        List<Effect> effects = new ArrayList<>();
        effects.add(new Disruption(pod, stops ? Disruption.Extent.LASTING : Disruption.Extent.TEMPORARY));
        if (!removes) {
            // The edit may repair a pod that is down.

            effects.add(new ServiceStart(pod));
        }
        if (!new PodManifest(change.path(), change.before())
                .isEquivalentTo(new PodManifest(change.path(), change.after()))) {
            effects.add(new Disruption.Delayed(awaitStop(
                    name, edit.manifest().path(), mayBeOverridden(edit, after) ? STOP_TIMEOUT : Duration.ZERO)));
        }
        String outcome = stops ? "stops" : change.kind() == FileChange.Kind.CREATE ? "starts" : "restarts";
        return act.withAddedEffects(effects)
                .withNote(
                        after.kubeletRuns()
                                ? "(the kubelet " + outcome + " the static pod " + name + ")"
                                : "(no kubelet is running; once started, it " + outcome + " the static pod " + name
                                        + ")");
    }

    /** The kubelet first runs a file that was just written, and returns to the one that overrides it at its next listing. */
    private static boolean mayBeOverridden(Edit edit, StaticPods after) {
        HostPath file = edit.manifest().path();
        return switch (after.outcome(file)) {
            case ManifestDirectory.Overridden _ -> true;
            case ManifestDirectory.Unknown _ ->
                after.running(edit.manifest().container()).stream()
                        .anyMatch(other -> !other.path().equals(file));
            case ManifestDirectory.Runs _, ManifestDirectory.Skipped _ -> false;
        };
    }

    static Step awaitStop(String container, HostPath manifest, Duration minimum) {
        return ScriptFactory.step(
                AWAIT,
                STOP_TIMEOUT.multipliedBy(2),
                container,
                manifest.text(),
                Long.toString(minimum.toSeconds()),
                Long.toString(STOP_TIMEOUT.toSeconds()));
    }
}
