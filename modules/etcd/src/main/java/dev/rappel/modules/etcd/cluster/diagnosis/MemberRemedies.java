package dev.rappel.modules.etcd.cluster.diagnosis;

import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.fallback;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.list;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.repair;
import static dev.rappel.modules.etcd.cluster.diagnosis.Actions.run;
import static dev.rappel.modules.etcd.cluster.diagnosis.ClusterEvidence.names;

import dev.rappel.engine.module.Remedy;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ExitExplainer;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.mount.MissingMount;
import dev.rappel.modules.etcd.member.peer.PeerUrlCheck;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartFindings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of a {@link Diagnosis} that bring a member back with its own data. */
record MemberRemedies(ClusterEvidence evidence, DataRemedies data) {
    List<Remedy> down() {
        List<HostEvidence> down =
                evidence.where(host -> (host.isDown() || host.presence() == HostEvidence.Presence.SUSPENDED)
                        && !data.needsReplacement(host)
                        && !evidence.isOutsider(host));
        List<HostEvidence> ready =
                down.stream().filter(host -> obstacles(host).isEmpty()).toList();
        List<HostEvidence> broken =
                down.stream().filter(host -> !ready.contains(host)).toList();
        List<Remedy> remedies = new ArrayList<>();
        if (!ready.isEmpty()) {
            remedies.add(repair(
                    names(ready),
                    ready.stream().anyMatch(HostEvidence::isDown)
                            ? "not running, and nothing was found that prevents a start"
                                    // systemd 239 does not log that the kernel has killed a process for its memory.
                                    + (ready.stream().anyMatch(host -> host.hasExitedWith(ExitExplainer.KILLED))
                                            ? "; it was killed, and `journalctl -k` shows whether it ran out of memory"
                                            : "")
                            : "its process is suspended",
                    ready.stream().map(HostEvidence::start).toList()));
        }
        for (HostEvidence host : broken) {
            List<Obstacle> obstacles = obstacles(host);
            remedies.add(repair(
                    List.of(host.host()),
                    obstacles.stream().map(Obstacle::finding).collect(Collectors.joining("; ")),
                    Stream.concat(obstacles.stream().map(Obstacle::fix).distinct(), Stream.of(host.start()))
                            .toList()));
        }
        List<HostEvidence> doubtful =
                broken.stream().filter(host -> host.faults().isEmpty()).toList();
        if (!doubtful.isEmpty()) {
            remedies.add(data.giveUp(doubtful));
        }
        return remedies;
    }

    private record Obstacle(String finding, Remedy.Action fix) {}

    private List<Obstacle> obstacles(HostEvidence host) {
        DataEvidence stored = host.data();
        List<Obstacle> obstacles = new ArrayList<>();
        if (stored.state() == DataEvidence.State.MISSING) {
            stored.unmounted()
                    .forEach(mount -> obstacles.add(new Obstacle(
                            mount.name() + " is not mounted", new Remedy.OnHost(host.host(), mount.command()))));
            if (stored.unmounted().isEmpty() && !stored.isLost()) {
                obstacles.add(misplacedData(host));
            }
        } else if (host.isDown()) {
            stored.unmounted().forEach(mount -> obstacles.add(possibleCopy(host, mount)));
        }
        host.faults()
                .forEach(fault -> obstacles.add(new Obstacle(fault.problem().what(), fix(host, fault))));
        // Neither of these says anything about the next start, now that the data is there.
        boolean passed = host.hasExitedWith(ExitExplainer.KILLED)
                || (host.hasExitedWith(ExitExplainer.NO_DATA) && stored.state() == DataEvidence.State.PRESENT);
        if (obstacles.isEmpty() && !passed) {
            host.exit()
                    .ifPresent(exit -> obstacles.add(new Obstacle(
                            exit.why()
                                    + (host.name().isEmpty()
                                                    && stored.directory().isEmpty()
                                            ? "; no name or data-dir was found in its configuration"
                                            : ""),
                            host.byHand("fix that, unless it is fixed already; see "
                                    + host.controls().log()))));
        }
        return obstacles;
    }

    /** Data that was copied to its own disk stays in the mount point. But the entry may also be the leftover. */
    private static Obstacle possibleCopy(HostEvidence host, MissingMount mount) {
        return new Obstacle(
                "%s is not mounted, so the data in %s may be an old copy"
                        .formatted(mount.name(), host.data().directory()),
                host.byHand(
                        "if that file system has the member's latest data, run `%s`; otherwise remove its entry or unit"
                                .formatted(mount.command())));
    }

    private static Obstacle misplacedData(HostEvidence host) {
        DataEvidence stored = host.data();
        String missing = "its data is not in " + stored.directory();
        String ifLatest = "if that is the member's latest data, %s; otherwise do not start the member";
        if (!stored.beneath().isEmpty()) {
            return new Obstacle(
                    missing + ", but the file system on " + list(stored.beneath()) + " hides etcd data",
                    host.byHand(
                            ifLatest.formatted(
                                    "unmount that file system, and move the data onto it or keep it from being mounted again")));
        } else if (!stored.elsewhere().isEmpty()) {
            return new Obstacle(
                    missing + ", but there is a WAL in " + list(stored.elsewhere()),
                    host.byHand(ifLatest.formatted("move it back, or correct data-dir and wal-dir")));
        }
        return new Obstacle(
                missing + ", and the search for it failed, or did not finish within etcd_search_timeout",
                host.byHand("find its data and move it back; otherwise do not start the member"));
    }

    /** A start check's own help is for a member that still runs, and may name a playbook that needs it. */
    private Remedy.Action fix(HostEvidence host, StartFindings.Finding fault) {
        Optional<MinorVersion> version = host.data().version().filter(_ -> fault.checked());
        return host.byHand(
                switch (fault.check()) {
                    case BINARY, VERSION, V2_DATA, WAL_ENTRIES, ACCESS_CONTROL ->
                        version.map(minor -> "install etcd %s, the version of its data, in place of %s%s"
                                        .formatted(
                                                minor,
                                                host.controls().artifact(),
                                                host.controls().kept().contains(minor)
                                                        ? "; the host has kept that version"
                                                        : ""))
                                .orElse(fault.problem().help());
                    default -> fault.problem().help();
                });
    }

    List<Remedy> undialable() {
        List<HostEvidence> hosts =
                evidence.where(host -> evidence.peering().undialable().contains(host.host()));
        List<Remedy> remedies =
                new ArrayList<>(hosts.stream().map(this::reconnect).toList());
        // Members that serve are restarted only under the guard, and the roll ends well only if all are corrected.
        List<HostEvidence> serving = hosts.stream()
                .filter(host -> evidence.serves(host)
                        && (listensElsewhere(host) || !host.faults().isEmpty()))
                .toList();
        if (!serving.isEmpty()) {
            remedies.add(repair(names(serving), "then apply the change", List.of(run("etcd-rolling-restart.yml"))));
        }
        remedies.addAll(keepListeners(hosts));
        return remedies;
    }

    /** Returns the alternatives that change the member list instead of the listeners. */
    private List<Remedy> keepListeners(List<HostEvidence> hosts) {
        return hosts.stream()
                .filter(this::listensElsewhere)
                .map(host -> PeerUrlCheck.withListeningPort(host.listenUrls(), peerUrls(host))
                        .map(url -> fallback(
                                "the member list has the wrong port for " + host.host(),
                                List.of(new Remedy.ByHand(
                                        "while there is a quorum, run `etcdctl member update %s --peer-urls=%s`"
                                                .formatted(
                                                        MemberStatus.hex(evidence.entryOf(host)
                                                                .orElseThrow()
                                                                .id()),
                                                        url)))))
                        .orElseGet(() -> fallback(
                                "the new addresses are intended",
                                List.of(
                                        new Remedy.ByHand("set each moved host's etcd_address in the inventory"),
                                        run("etcd-change-address.yml")))))
                .distinct()
                .toList();
    }

    private Remedy reconnect(HostEvidence host) {
        List<String> name = List.of(host.host());
        String urls = String.join(",", peerUrls(host));
        if (listensElsewhere(host)) {
            return repair(
                            name,
                            "it listens at " + list(host.listenUrls()) + ", but its peers connect to " + urls,
                            thenRestart(host, host.byHand("make listen-peer-urls include the address of " + urls)))
                    .with(evidence.interruptionByEdit(List.of(host)));
        } else if (!host.faults().isEmpty()) {
            return repair(
                            name,
                            host.faults().getFirst().problem().what(),
                            thenRestart(host, fix(host, host.faults().getFirst())))
                    .with(evidence.interruptionByEdit(List.of(host)));
        }
        return repair(
                name,
                "new peer connections fail",
                List.of(host.byHand("let the peers connect to " + urls
                        + ", and the member to them: check the firewall, the routes and the peer certificates; see "
                        + host.controls().log())));
    }

    /** A member that only Rappel cannot query may be serving, and the quorum may need it. */
    private List<Remedy.Action> thenRestart(HostEvidence host, Remedy.Action fix) {
        boolean harmless = !evidence.serves(host)
                && (evidence.cluster().hasQuorum() || data.condition() == ClusterCondition.NO_QUORUM);
        return harmless ? List.of(fix, host.start()) : List.of(fix);
    }

    private List<String> peerUrls(HostEvidence host) {
        return evidence.entryOf(host).map(ListedMember::peerUrls).orElse(List.of());
    }

    private boolean listensElsewhere(HostEvidence host) {
        return !host.listenUrls().isEmpty()
                && !peerUrls(host).isEmpty()
                && !PeerUrlCheck.serves(String.join(",", host.listenUrls()), peerUrls(host));
    }

    /** A new member would copy the option, and the next restart would remove that member again. */
    List<Remedy> forcedNewCluster() {
        return evidence.where(evidence::serves).stream()
                .flatMap(host -> host.faults().stream()
                        .filter(fault -> fault.check() == StartCheck.FORCE_NEW_CLUSTER)
                        .map(fault -> repair(
                                        List.of(host.host()), fault.problem().what(), List.of(fix(host, fault)))
                                .with(evidence.interruptionByEdit(List.of(host)))))
                .toList();
    }

    /** A member that runs without answering may be loading its data, or still be voting. */
    List<Remedy> silent() {

        List<HostEvidence> silent = evidence.where(host -> host.presence() == HostEvidence.Presence.RUNNING
                && !evidence.serves(host)
                && !evidence.isOutsider(host));
        List<Remedy> explained = silent.stream()
                .filter(host -> listensElsewhere(host) || !host.faults().isEmpty())
                .map(this::reconnect)
                .toList();
        if (!explained.isEmpty()) {
            return Stream.concat(explained.stream(), keepListeners(silent).stream())
                    .toList();
        }
        List<HostEvidence> stalled = silent.stream().filter(this::isStalled).toList();
        List<Remedy> remedies = new ArrayList<>();
        for (HostEvidence host : stalled) {
            remedies.add(
                    repair(
                            List.of(host.host()),
                            "it runs, but does not serve",
                            List.of(
                                    host.byHand(
                                            "see " + host.controls().log()
                                                    + ": wait if it is loading or receiving data; if it cannot reach its peers, check the firewall and the peer certificates"))));
        }
        if (!stalled.isEmpty() && evidence.cluster().hasQuorum()) {
            remedies.add(fallback(
                    "its log shows no progress",
                    stalled.stream().map(HostEvidence::start).toList()));
        }
        return Collections.unmodifiableList(remedies);
    }

    private boolean isStalled(HostEvidence host) {
        return evidence.cluster()
                        .on(host.host())
                        .filter(member -> member.status().leader() == 0
                                || member.readFailure()
                                        .filter(failure -> failure.reason() == MemberReason.TIMEOUT)
                                        .isPresent())
                        .isPresent()
                || evidence.cluster().unresponsive().stream()
                        .anyMatch(
                                report -> report.host().equals(host.host()) && report.reason() == MemberReason.TIMEOUT);
    }
}
