package dev.rappel.modules.etcd.member.start;

import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.PodManifests;
import dev.rappel.modules.kubelet.PodDefinition;
import java.util.List;
import java.util.Optional;

/** Checks that the kubelet can run a static pod's member from its manifest. */
final class ManifestRule implements StartRule {

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) {
        Optional<PodManifests> manifests = PodManifests.of(start.member());
        if (manifests.isEmpty()) {
            return List.of();
        }
        String path = manifests.get().path(manifests.get().file());
        // The Kubernetes guard judges an edit of any manifest, and has no waiver.
        boolean isEdit = start.occasion() == Occasion.START && !start.has(MemberStart.Trait.STRICT);
        Optional<String> skipped = manifests.get().whySkipped().filter(_ -> !isEdit);
        if (skipped.isPresent()) {
            return List.of(Fault.harm(new HostProblem(
                    "the kubelet cannot use " + path + " as a manifest: " + skipped.get(), "repair that file")));
        }
        // A flag that is indented too far continues the line above it, and the file is still valid.
        if (PodDefinition.of(manifests
                                .get()
                                .texts()
                                .getOrDefault(manifests.get().file(), ""))
                        instanceof PodDefinition.Valid pod
                && pod.containers().stream()
                        .flatMap(container -> container.command().stream().limit(1))
                        .anyMatch(binary -> binary.matches("(\\S*/)?etcd\\s.*"))) {
            return List.of(Fault.harm(new HostProblem(
                    "in the manifest " + path + ", the first item of the command has more than the binary's name",
                    "write each argument as an item of its own, with the same indentation")));
        }
        return List.of();
    }
}
