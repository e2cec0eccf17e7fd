package dev.rappel.modules.etcd.cluster.report;

import static java.util.function.Predicate.not;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks at the end of a roll that each member would start again as it runs now. Configuration management may have put
 * its old binary or options back since its turn.
 */
record NextStartCheck(MemberDiscovery discovery, MemberAccessByHost connections) {
    private static final NoteKind CHANGED_SINCE_START = new NoteKind("etcd-changed-since-start");
    private static final String HELP =
            "stop or update the configuration management that has put it back, then resume the run";

    /** Fails at once, because waiting cannot fix it. */
    void require(HostAccess host, ClusterState cluster) throws Failure, InterruptedException {
        List<HostAccess> hosts = cluster.answered().stream()
                .flatMap(report -> ClusterState.hostOf(report, host).stream())
                .toList();
        List<ClusterProblem> problems = new ArrayList<>();
        for (Optional<ClusterProblem> problem : Parallel.all(hosts, member -> check(member, host))) {
            problem.ifPresent(problems::add);
        }
        if (!problems.isEmpty()) {
            throw ClusterProblem.failure(
                    Failure.Kind.FAILED, "a member's next start would differ from what was installed", problems);
        }
    }

    private Optional<ClusterProblem> check(HostAccess host, HostAccess reporter) throws Failure, InterruptedException {
        Member member = discovery.on(host, connections.of(host).unit());
        if (!member.hasPendingRestart()) {
            return Optional.empty();
        }
        Optional<VersionNumber> installed = member.installed();
        if (installed.isPresent()
                && member.runningVersion().filter(not(installed.get()::equals)).isPresent()) {
            String binary = member.etcd().map(Artifact::location).orElse("its binary");
            return Optional.of(new ClusterProblem(
                    host.name(), binary + " is now etcd " + installed.get().written(), HELP));
        }
        String files = member.newer().isEmpty() ? "its binary or configuration" : String.join(", ", member.newer());
        Optional<HostProblem> hindrance = StartChecks.run(
                        new Etcd(host, connections), MemberStart.of(Occasion.START, member))
                .hindrance(Waivers.NONE);
        if (hindrance.isEmpty()) {
            reporter.reportNote(
                    CHANGED_SINCE_START.of(host.name() + ": " + files + " changed after the member had started"));
        }
        return hindrance.map(problem -> new ClusterProblem(host.name(), files + " changed: " + problem.what(), HELP));
    }
}
