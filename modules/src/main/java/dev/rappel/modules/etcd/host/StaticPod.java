package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.modules.etcd.cluster.OtherEtcdInstances;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A static pod, as kubeadm makes it: the kubelet runs etcd by a manifest in a folder, and starts it
 * anew as soon as that changes. So all changes go into a draft, which takes the manifest's place
 * when the member may stop.
 */
final class StaticPod implements Supervisor {
    private static final Duration MARGIN = Duration.ofSeconds(60);

    @Override
    public Optional<HostProblem> refusal(DiscoveredMember member) {
        if (!member.property("Kubelet").equals("active")) {
            return Optional.of(
                    new HostProblem(
                            "kubelet does not run, which starts the member by "
                                    + member.property("Manifest"),
                            "start it: systemctl start kubelet"));
        }
        if (!member.property("Owner").isEmpty()) {
            OtherEtcdInstances other =
                    OtherEtcdInstances.parse("managed " + member.property("Owner"));
            return Optional.of(new HostProblem(other.why("etcd", false), other.help()));
        }
        String rivals = member.property("Rivals");
        return rivals.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new HostProblem(
                                "the kubelet takes etcd from "
                                        + member.property("Manifest")
                                        + " and from "
                                        + rivals.replace(" ", " and "),
                                "move all but one out of that folder"));
    }

    /**
     * Whether the host's API server runs; empty where it has none. That of kubeadm speaks to the
     * member on its own host alone, and fails while that is away.
     */
    static Optional<Boolean> hasApiServer(DiscoveredMember member) {
        return Optional.of(member.property("ApiServer"))
                .filter(state -> state.equals("runs") || state.equals("down"))
                .map("runs"::equals);
    }

    @Override
    public Disruption.Target target(DiscoveredMember member) {
        return new Disruption.Container("etcd");
    }

    @Override
    public Step start(DiscoveredMember member, MemberTimeouts limits) {
        return MemberScripts.pod(
                "pod-start.sh",
                limits.together().plus(MARGIN),
                member.unit(),
                Long.toString(Math.max(1, limits.start().toSeconds())));
    }

    @Override
    public Optional<Step> stop(DiscoveredMember member, MemberTimeouts limits) {
        return Optional.empty();
    }

    /** The kubelet itself stops what runs when the manifest of before is back. */
    @Override
    public Undo.Steps undoStart(DiscoveredMember member, MemberTimeouts limits) {
        return new Undo.Steps(List.of(), List.of(start(member, limits)));
    }

    @Override
    public Step watch(String name) {
        return MemberScripts.pod("pod-served.sh", MARGIN);
    }

    @Override
    public String log(String name) {
        return "crictl logs $(crictl ps -a -q --name etcd | head -n 1)";
    }

    @Override
    public List<Step> beforeEdit(DiscoveredMember member) {
        return List.of(MemberScripts.pod("draft.sh", MARGIN, member.property("Manifest")));
    }

    @Override
    public ProgramReplacement programs(LocalReleaseCache releases) {
        return new ImageReplacement();
    }
}
