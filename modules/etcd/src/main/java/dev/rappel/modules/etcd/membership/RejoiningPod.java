package dev.rappel.modules.etcd.membership;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.config.ConfigTranslation;
import dev.rappel.modules.etcd.config.OptionSetter;
import dev.rappel.modules.etcd.host.member.ConfigFileInstaller;
import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A static pod that becomes a new member under its old name and address. */
record RejoiningPod(DiscoveredMember pod, MinorVersion minor, String name, List<String> peerUrls) {
    /**
     * @param minor the version that a new member must run
     * @throws Failure of kind REFUSED if the pod could not start as a new member
     */
    static RejoiningPod of(DiscoveredMember pod, MinorVersion minor) throws Failure {
        Optional<HostProblem> problem = pod.supervisor().refusal(pod).or(() -> RestartBlockers.blocker(pod));
        if (problem.isPresent()) {
            throw Failure.of(Failure.Kind.REFUSED, problem.get().what())
                    .help(problem.get().help());
        }
        if (!pod.installedMinor().equals(Optional.of(minor))) {
            throw Failure.of(
                            Failure.Kind.REFUSED,
                            "a new member must run etcd %s, but the static pod's image is another version"
                                    .formatted(minor))
                    .help("run `kubeadm reset` on the node, then run again to add it as a new node");
        }
        String urls = pod.option("initial-advertise-peer-urls")
                .orElseThrow(() -> Failure.of(Failure.Kind.REFUSED, "the static pod has no advertised peer URL")
                        .help("set initial-advertise-peer-urls in its manifest"));
        // etcd sorts the URLs in its member list.
        return new RejoiningPod(
                pod,
                minor,
                pod.option("name").orElse("default"),
                Stream.of(urls.split(",", -1)).sorted().toList());
    }

    /** Returns the acts that make the pod join the existing cluster. The first node's would bootstrap a new one. */
    List<Act> configure(String initialCluster) throws Failure {
        ConfigTranslation change = OptionSetter.set(
                pod.config(minor),
                minor,
                new TreeMap<>(Map.of("initial-cluster", initialCluster, "initial-cluster-state", "existing")),
                "to join the cluster");
        if (!change.refusals().isEmpty()) {
            ConfigTranslation.Refusal first = change.refusals().getFirst();
            throw Failure.of(Failure.Kind.REFUSED, first.setting() + ": " + first.why())
                    .help(first.help());
        }
        // The member list includes the hosts that join before this one.
        return change.files().stream()
                .map(file -> ConfigFileInstaller.write(pod, change, file, List.of())
                        .withAddedEffects(List.of(Approval.CONTENT_KNOWN_LATER)))
                .toList();
    }
}
