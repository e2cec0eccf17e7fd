package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.PatchRules;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds problems that would block a later step of a change across several minor versions, so that they are reported
 * before the first step starts. The first step has its own preflight.
 */
final class LaterSteps {

    /** What a later step would refuse, and the hazards that it would raise. */
    record Findings(List<ClusterProblem> problems, Notices notices) {
        static final Findings NONE = new Findings(List.of(), Notices.NONE);

        Findings and(Findings other) {
            return new Findings(
                    Stream.concat(problems.stream(), other.problems.stream()).toList(), notices.and(other.notices));
        }
    }

    private LaterSteps() {}

    /** Whether a step after the first one goes from 3.5 to 3.4. */
    static boolean reach34(MinorVersion from, MinorVersion target) {
        return EtcdVersions.DOWNGRADE_BY_OPTION.includes(target) && from.compareTo(target.next()) > 0;
    }

    /**
     * Checks authentication and the members' options; queries nothing if there is no later step.
     */
    static Findings ofCluster(
            Etcd etcd,
            MemberDiscovery discovery,
            MinorVersion from,
            MinorVersion target,
            KeptAuthentication kept,
            Waivers waivers)
            throws Failure, InterruptedException {
        List<ClusterProblem> problems = new ArrayList<>();
        if (from.towards(target).equals(target)) {
            return Findings.NONE;
        }
        if (reach34(from, target) && !kept.keepAuthentication() && hasAuthentication(etcd)) {
            problems.add(PreflightChecks.AUTHENTICATION_ACROSS_34);
        }
        return Parallel.all(etcd.host().partitionHosts(), each -> ofHost(etcd.on(each), discovery, target, waivers))
                .stream()
                .reduce(new Findings(problems, Notices.NONE), Findings::and);
    }

    private static boolean hasAuthentication(Etcd etcd) throws InterruptedException {
        try (EtcdClient rpc = etcd.voter()) {
            return rpc.authStatus() == AuthStatus.ON;
        } catch (Failure unavailable) {
            return false; // The first step's preflight reports why.
        }
    }

    private static Findings ofHost(Etcd etcd, MemberDiscovery discovery, MinorVersion target, Waivers waivers)
            throws InterruptedException {
        HostAccess host = etcd.host();
        try {
            Member member = discovery.on(host, etcd.access().unit());
            // In the middle of a step, the files may already be written for the next minor.
            if (member.hasPendingRestart()) {
                return Findings.NONE;
            }
            Optional<MinorVersion> running = member.runningMinor();
            if (running.isEmpty()) {
                return Findings.NONE;
            }
            List<ClusterProblem> problems = VersionChangeCheck.ofLaterSteps(member, running.get(), target).stream()
                    .map(problem -> new ClusterProblem(
                            host.name(), "a later step would be refused: " + problem.what(), problem.help()))
                    .toList();
            Notices files = ofFiles(etcd, member, running.get(), target).notices(waivers);
            return new Findings(problems, Notices.of(files.hazards()).on(host.name()));
        } catch (Failure unavailable) {
            return Findings.NONE; // The first step's preflight reports why.
        }
    }

    /** Checks the files that an upgrade beyond the next minor version must be able to read. */
    private static StartFindings ofFiles(Etcd etcd, Member member, MinorVersion running, MinorVersion target)
            throws Failure, InterruptedException {
        if (running.next().compareTo(target) >= 0) {
            return StartFindings.NONE;
        }
        // The first step's preflight reports what it finds too.
        Set<StartCheck> failing = StartChecks.run(etcd, MemberStart.ofPreflight(member, running.next())).all().stream()
                .map(StartFindings.Finding::check)
                .collect(Collectors.toSet());
        return new StartFindings(StartChecks.run(etcd, MemberStart.ofPreflight(member, target)).all().stream()
                .filter(finding -> !failing.contains(finding.check()))
                .toList());
    }

    /** Checks the release of each step, given in order. */
    static Notices ofReleases(List<ReleaseDirectory.Archive> releases, boolean anyPatch) {
        List<Hazard> hazards = new ArrayList<>();
        for (int i = 1; i < releases.size(); i++) {
            PatchRules.ofTarget(
                            MinorVersion.of(releases.get(i - 1).version()),
                            releases.get(i).version())
                    .map(problem -> problem.toHazard(ChangeHazards.OLD_PATCH, anyPatch))
                    .ifPresent(hazards::add);
        }
        return Notices.of(hazards);
    }
}
