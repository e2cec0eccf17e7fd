package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A kubeadm-style static pod. The kubelet restarts etcd as soon as its manifest changes, so all
 * edits go to a draft, which replaces the manifest once the member may be restarted. To stop the member,
 * its manifest is parked in a directory that the kubelet ignores.
 */
public final class StaticPod implements Supervisor {
    /** Follows advice that may lead an operator to change a running member's options. */
    public static final String EDIT_CAUTION =
            "an edit of a static pod's manifest restarts its member at once, so " + Remedy.ONE_HOST_AT_A_TIME;

    private static final Duration MARGIN = Duration.ofSeconds(60);
    private static final String PARKING = ".rappel-stopped";

    @Override
    public Optional<HostProblem> refusal(Member member) {
        Deployment.Pod pod = pod(member);
        if (!pod.node().kubeletRuns()) {
            return Optional.of(new HostProblem(
                    "kubelet is not running, so it cannot start the member from " + pod.manifest(),
                    "systemctl start kubelet; that restarts a member whose manifest has changed meanwhile, so "
                            + Remedy.ONE_HOST_AT_A_TIME));
        }
        if (pod.node().distribution().isPresent()) {
            OtherEtcdInstances other =
                    OtherEtcdInstances.managedBy(pod.node().distribution().get());
            return Optional.of(new HostProblem(other.why("etcd", false), other.help()));
        }
        return PodManifests.of(member).flatMap(PodManifests::strayProblem);
    }

    @Override
    public Optional<HostProblem> versionRefusal(Member member) {
        return refusal(member);
    }

    /**
     * Whether the host's Kubernetes API server is running; empty if the host has none. A kubeadm API server uses only
     * the local etcd member, and fails while that member is down.
     */
    static Optional<Boolean> hasApiServer(Member member) {
        return member.pod().flatMap(pod -> pod.node().apiServerRuns());
    }

    @Override
    public Disruption.Target target(Member member) {
        return new Disruption.Container("etcd");
    }

    @Override
    public Step start(Member member, MemberTimeouts timeouts) {
        return MemberScripts.pod(
                "pod-start.sh",
                timeouts.total().plus(MARGIN),
                member.unit(),
                Long.toString(Math.max(1, timeouts.start().toSeconds())),
                MemberDiscovery.text("bridge.sh"));
    }

    @Override
    public Step launch(Member member, MemberTimeouts timeouts) {
        return start(member, timeouts); // a node has only one such pod, so it delays no other member
    }

    @Override
    public Step startRestored(Member member, MemberTimeouts timeouts) {
        return start(member, timeouts);
    }

    @Override
    public Step stop(Member member, MemberTimeouts timeouts) {
        return park(member, timeouts, "stop");
    }

    @Override
    public Step disable(Member member, MemberTimeouts timeouts) {
        return park(member, timeouts, "disable");
    }

    private static Step park(Member member, MemberTimeouts timeouts, String action) {
        return MemberScripts.pod(
                "pod-stop.sh",
                timeouts.stop().plus(MARGIN),
                member.unit(),
                Long.toString(Math.max(1, timeouts.stop().toSeconds())),
                action,
                member.hostPath("data-dir").orElse(""));
    }

    /**
     * Returns the rollback steps. A member that was stopped stays stopped. Any other needs no stop step, because the
     * kubelet stops the pod when the previous manifest is restored.
     */
    @Override
    public Undo.Steps undoStart(Member member, MemberTimeouts timeouts) {
        return pod(member).parked() && member.process().isEmpty()
                ? new Undo.Steps(List.of(member.startsWithHost() ? stop(member, timeouts) : disable(member, timeouts)))
                : new Undo.Steps(List.of(), List.of(start(member, timeouts)));
    }

    @Override
    public Step watch(String name) {
        return MemberScripts.pod("pod-served.sh", MARGIN);
    }

    @Override
    public Script crashQuery(String name) {
        return ScriptFactory.reading(MemberScripts.withPodFunctions("pod-crashed.sh"));
    }

    /** A pod's first ended container may be the one from before the reboot. */
    @Override
    public int staleCrashes() {
        return 1;
    }

    @Override
    public Failure crashFailure(HostAccess host, String name, String start, String why)
            throws Failure, InterruptedException {
        String lines =
                BestEffortQuery.output(host, ScriptFactory.reading("tail -n 200 -- \"$1\" | cut -d ' ' -f 4-", start));
        return JournalExplainer.failure(
                host.name(), "etcd", log(name), new ScriptResult(1, "why " + why + "\n" + lines, ""));
    }

    @Override
    public String log(String name) {
        return MemberControls.POD.log();
    }

    /** A pod whose manifest the kubelet rejects, or whose image it cannot pull, has no log of its own. */
    @Override
    public String startLog(String name) {
        return "journalctl -u kubelet";
    }

    @Override
    public String describe(String name) {
        return "the static pod etcd";
    }

    @Override
    public String definition(Member member) {
        return pod(member).manifest();
    }

    @Override
    public String enableCommand(Member member) {
        return "systemctl enable kubelet";
    }

    @Override
    public List<Step> beforeEdit(Member member) {
        return List.of(MemberScripts.pod("draft.sh", MARGIN, pod(member).manifest()));
    }

    private static Deployment.Pod pod(Member member) {
        return member.pod().orElseThrow();
    }

    /** A restarted kubelet has no back-off for the pod. */
    @Override
    public String startCommand(Member member) {
        Path manifest = Path.of(pod(member).manifest());
        return (pod(member).parked() ? move(parked(manifest), manifest) + "; " : "")
                + member.process()
                        .map(process -> "kill " + process.pid() + "; ")
                        .orElse("")
                + "systemctl restart kubelet";
    }

    @Override
    public String stopCommand(Member member) {
        Path manifest = Path.of(pod(member).manifest());
        return "mkdir -p " + ShellWords.quote(manifest.resolveSibling(PARKING).toString()) + "; "
                + move(manifest, parked(manifest));
    }

    private static Path parked(Path manifest) {
        return manifest.resolveSibling(PARKING).resolve(manifest.getFileName());
    }

    private static String move(Path from, Path to) {
        return ShellWords.join(List.of("mv", "-n", from.toString(), to.toString()));
    }
}
