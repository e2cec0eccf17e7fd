package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.format.config.ConfigSetting;
import dev.rappel.modules.etcd.format.config.ParsedPodManifest;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules that need no script of their own. */
final class HostRules {
    /** etcd 3.7.1 starts with half this amount, but fails with "no space left on device" on a full disk. */
    private static final long MIN_FREE_BYTES = 1 << 20;

    private HostRules() {}

    /** etcd writes at startup, and exits if it cannot. Its stop may free enough, unless another writer takes that too. */
    static List<Fault> diskSpace(MemberStart start, StartProbe probe) {
        return start.member().data().stream()
                .filter(data -> start.directories()
                        .map(next -> Path.of(next.data()).equals(Path.of(data.path())))
                        .orElse(data.isOpen()))
                .filter(data -> data.freeBytes() < MIN_FREE_BYTES)
                .map(data -> Fault.harm(new HostProblem(
                        "the disk of the data directory " + data.path() + " is full: the member would not start again",
                        "free some disk space first")))
                .toList();
    }

    /** At another URL the member would start, and a later task may update the member list. */
    static List<Fault> peerUrl(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Optional<String> replaced = PeerUrlCheck.replacedListenUrls(start.member(), start.config());
        if (replaced.isEmpty()) {
            return List.of();
        }
        return probe.self().filter(self -> self.members().size() > 1).stream()
                .flatMap(self -> self.members().stream()
                        .filter(listed -> listed.id() == self.status().id()))
                .map(listed -> PeerUrlCheck.withPeerUrls(listed, start.peerUrls()))
                .flatMap(listed ->
                        PeerUrlCheck.problem(listed, replaced.get(), PeerUrlCheck.listenUrls(start.config())).stream())
                .map(problem -> start.config().value("listen-peer-urls").isPresent()
                                || start.config().parseError().isPresent()
                                || start.config().wrapper()
                        ? Fault.risk(problem)
                        : Fault.harm(new HostProblem(
                                "listen-peer-urls is no longer set, so the member would listen only on localhost, where its peers cannot reach it",
                                "set it to " + replaced.get()
                                        + " again; in ExecStart, every line but the last needs a backslash")))
                .toList();
    }

    /** Finds a static pod that the kubelet would keep killing. */
    static List<Fault> podProbe(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        Optional<HostProblem> unanswered = unansweredProbe(start);
        if (unanswered.isPresent()) {
            // The member serves for minutes, in which a later task may correct the probe.
            return List.of(Fault.harmIf(start.occasion() == Occasion.HEALTH, unanswered.get()));
        }
        Optional<String> failing = start.member().manifest().flatMap(ParsedPodManifest::probeFailingUnderNoSpace);
        if (failing.isEmpty() || probe.own().alarms().stream().noneMatch(MemberAlarm::isNoSpace)) {
            return List.of();
        }
        // It serves until the probe's threshold, which leaves a playbook time to disarm the alarm.
        return List.of(Fault.risk(new HostProblem(
                "the pod's " + failing.get()
                        + " fails during the NOSPACE alarm, so the kubelet would keep killing the restarted member",
                "free space and disarm the alarm first: etcd-defrag.yml, with the same inventory")));
    }

    private static Optional<HostProblem> unansweredProbe(MemberStart start) {
        String urls = Stream.of("listen-metrics-urls", "listen-client-urls", "listen-client-http-urls")
                .flatMap(option -> start.config().value(option).stream())
                .collect(Collectors.joining(",", "", ","));
        // The environment or a configuration file may set what the manifest's flags do not show.
        boolean known = start.config().parseError().isEmpty()
                && start.config().configFile().isEmpty()
                && start.config().value("listen-client-urls").isPresent()
                && ConfigSetting.isLiteral(urls)
                && start.member()
                        .manifest()
                        .filter(manifest -> !manifest.text().contains("ETCD_LISTEN_")
                                && !manifest.text().contains("envFrom"))
                        .isPresent();
        return start.member().manifest().filter(_ -> known).stream()
                .flatMap(manifest -> manifest.probePorts().entrySet().stream())
                .filter(probe -> !urls.replace("/,", ",").contains(":" + probe.getValue() + ","))
                .findFirst()
                .map(probe -> new HostProblem(
                        "the pod's %s asks port %s, on which etcd does not listen, so the kubelet would keep killing the member"
                                .formatted(probe.getKey(), probe.getValue()),
                        "give the probes and listen-metrics-urls the same port"));
    }
}
