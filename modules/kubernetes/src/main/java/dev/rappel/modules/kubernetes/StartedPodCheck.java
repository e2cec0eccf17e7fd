package dev.rappel.modules.kubernetes;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.kubelet.ManifestDirectory;
import dev.rappel.modules.kubelet.PodDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that the static pods which a task has restarted run with their manifests' images and arguments. */
record StartedPodCheck(HostAccess host, GuardSettings settings) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Their process is replaced by, or is only the parent of, the one that matters. */
    private static final Set<String> LAUNCHERS = Set.of("", "sh", "bash", "dash", "ash", "env");

    /** See {@link ServiceGuard#verifyStart}. */
    List<String> verify(List<Act> acts) throws Failure, InterruptedException {
        // A command changes no manifest, as far as the guards know.
        List<String> containers = UpcomingStart.startsOf(acts.stream()
                        .filter(act ->
                                act.effects(CommandOutline.class).findAny().isEmpty())
                        .toList())
                .stream()
                .flatMap(start ->
                        start.target() instanceof Disruption.Container(String name) ? Stream.of(name) : Stream.empty())
                .distinct()
                .toList();
        if (containers.isEmpty()) {
            return List.of();
        }
        List<FileChange> changes =
                acts.stream().flatMap(act -> FileChange.of(act).stream()).toList();
        try {
            return verify(StaticPods.query(host), containers, changes);
        } catch (Failure failure) {
            if (failure.reason() instanceof SafetyQuery.Reason) {
                return List.of("the static pod was not compared with its manifest: " + failure.getMessage());
            }
            throw failure;
        }
    }

    private List<String> verify(StaticPods pods, List<String> containers, List<FileChange> changes)
            throws Failure, InterruptedException {
        for (FileChange change : changes) {
            requireInEffect(pods, change);
        }
        // Other modules have waited for the process themselves. A new pod may need a later task before it can start.
        boolean waits = changes.stream().anyMatch(change -> change.kind() != FileChange.Kind.CREATE);
        List<String> notes = new ArrayList<>();
        for (String container : containers) {
            for (PodManifest manifest : pods.running(container)) {
                Optional<String> why = pods.kubeletRuns()
                        ? compare(manifest, pods.running(), waits)
                        : Optional.of("the kubelet is not running");
                why.ifPresent(text -> notes.add("the static pod was not fully compared with "
                        + manifest.path().text() + ": " + text));
            }
        }
        return notes;
    }

    /** Repeats the review with the content that the host has now, which the plan may not have known. */
    private void requireInEffect(StaticPods pods, FileChange change) throws Failure {
        for (PodManifest written :
                change.kind() == FileChange.Kind.REMOVE ? List.<PodManifest>of() : pods.changedBy(change)) {
            ManifestDirectory now = pods.directoryOf(written.path());
            String name = written.path().name();
            // An archive counts as creating its files even if it replaces them, so only a known content proves a new
            // file.
            boolean isNew = change.kind() == FileChange.Kind.CREATE
                    && (change.sha256().isPresent() || !(written.definition() instanceof PodDefinition.Valid));
            ManifestDirectory before = isNew
                    ? now.without(name)
                    : now.with(name, new PodManifest(written.path(), change.before()).definition());
            Optional<GuardVerdict.Denied> denial = ManifestReview.denial(written, before, now);
            if (denial.isPresent()) {
                throw notInEffect(written)
                        .why(denial.get().why())
                        .help(denial.get().help());
            }
        }
    }

    /**
     * Returns why the comparison is incomplete; empty if the process is that of the manifest.
     *
     * @param all the manifests of all running pods
     */
    private Optional<String> compare(PodManifest manifest, List<PodManifest> all, boolean waits)
            throws Failure, InterruptedException {
        Optional<PodDefinition.Container> defined = mainContainer(manifest);
        if (defined.isEmpty()) {
            return Optional.of("Rappel cannot read it");
        }
        PodDefinition.Container container = defined.get();
        List<PodDefinition.Container> others = all.stream()
                .filter(other -> !other.equals(manifest))
                .flatMap(other -> mainContainer(other).stream())
                .filter(other -> !other.equals(container))
                .toList();
        if (LAUNCHERS.contains(container.binary())) {
            return Optional.of("its command does not name the binary");
        }
        Countdown time = new Countdown(
                host,
                waits
                        ? settings.fromVariables(KubernetesSettings.class, host.name())
                                .podTimeout()
                        : Duration.ZERO);
        while (true) {
            // The process of another pod with the same binary says nothing about this one.
            Optional<PodProcess.Comparison> best = PodProcess.query(host, container.binary(), manifest.path()).stream()
                    .filter(process ->
                            process.mayRun(container) || others.stream().noneMatch(process::mayRun))
                    .map(process -> process.compareTo(container))
                    .min(Comparator.comparing(PodProcess.Comparison::match));
            if (best.isPresent() && best.get().match() != PodProcess.Match.DIFFERENT) {
                return best.map(PodProcess.Comparison::why).filter(why -> !why.isEmpty());
            }
            if (time.isOver() && best.isEmpty()) {
                return Optional.of("it has no process" + (waits ? " after kubernetes_pod_timeout" : " yet"));
            }
            if (time.isOver()) {
                throw notInEffect(manifest)
                        .why(container.binary() + " differs from its manifest: "
                                + best.get().why())
                        .help(
                                "see the kubelet's log: journalctl -u kubelet; if it is just slow, raise kubernetes_pod_timeout");
            }
            host.reportProgress(
                    "waiting for the kubelet to apply " + manifest.path().text() + " " + time);
            host.pause(POLL_INTERVAL);
        }
    }

    private static Optional<PodDefinition.Container> mainContainer(PodManifest manifest) {
        if (!(manifest.definition() instanceof PodDefinition.Valid pod)) {
            return Optional.empty();
        }
        return pod.containers().stream()
                .filter(each -> each.binary().equals(manifest.container()))
                .findFirst()
                .or(() -> Optional.of(pod.containers().getFirst()));
    }

    private Failure notInEffect(PodManifest manifest) {
        return Failure.of(Failure.Kind.FAILED, manifest.path().text() + " is not in effect on " + host.name());
    }
}
