package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterHealthCheck;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.Majority;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.access.survey.PendingDowngradeProbe;
import dev.rappel.modules.etcd.change.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.format.config.ConfigTranslation;
import dev.rappel.modules.etcd.format.config.ConfigTranslator;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/** Finds all problems that block a version change. Has no side effects. */
final class PreflightChecks {
    private static final double MAX_CLOCK_SKEW_SECONDS = 5;

    static final ClusterProblem AUTHENTICATION_ACROSS_34 = new ClusterProblem(
            "the cluster",
            "authentication is enabled, and a password that is set while 3.4 and 3.5 are mixed"
                    + " becomes an empty one on 3.4",
            KeptAuthentication.CHOICES);

    private final PreflightContext context;
    private final PreflightArguments args;
    private final VersionStep step;
    private final List<ClusterProblem> found = new ArrayList<>();

    private PreflightChecks(PreflightContext context, PreflightArguments args) {
        this.context = context;
        this.args = args;
        step = VersionStep.of(context, args);
    }

    /** Returns the blockers; empty if the change can start or resume, or is already complete. */
    static List<ClusterProblem> of(PreflightContext context, PreflightArguments args, MembersOutsidePlay outside) {
        PreflightChecks checks = new PreflightChecks(context, args);
        checks.find(outside);
        return List.copyOf(new LinkedHashSet<>(checks.found));
    }

    /** Whether the change is already complete, in which case nothing about it matters any more. */
    static boolean isComplete(PreflightContext context, PreflightArguments args) {
        return new PreflightChecks(context, args).hasArrived();
    }

    private void find(MembersOutsidePlay outside) {
        if (!args.back()) {
            health(outside);
        }
        if (hasArrived()) {
            return;
        }
        found.addAll(step.findings());
        authentication();
        if (args.back()) {
            found.addAll(HostChecks.lostOptions(context, args, step));
            twoVotersOnRollback();
            return;
        }
        pending();
        members();
        found.addAll(context.releases().problems());
        found.addAll(HostChecks.of(context, args, step));
        apiServers();
        clocks();
    }

    private boolean hasArrived() {
        return left(context, args) == 0
                && context.cluster().unresponsive().isEmpty()
                && context.cluster().answered().stream()
                        .allMatch(a -> MinorVersion.parse(a.clusterVersion())
                                        .filter(step.to()::equals)
                                        .isPresent()
                                && a.status()
                                        .downgrade()
                                        .filter(MemberStatus.Downgrade::enabled)
                                        .isEmpty());
    }

    /** The number of hosts whose member does not run the target yet. */
    static long left(PreflightContext context, PreflightArguments args) {
        VersionNumber target = context.target(args.to());
        return context.hosts().stream()
                .filter(h -> context.runs(h)
                        .filter(v -> ArchiveVersionReader.isMinor(target)
                                ? MinorVersion.of(v).equals(MinorVersion.of(target))
                                : v.equals(target))
                        .isEmpty())
                .count();
    }

    /**
     * Checks health. For a host whose discovery failed or that lacks the unit, reports that cause
     * instead of the unresponsive member.
     */
    private void health(MembersOutsidePlay outside) {
        Set<String> reported = new LinkedHashSet<>();
        for (HostReport seen : context.hosts()) {
            seen.problem().ifPresent(problem -> {
                reported.add(seen.host());
                found.add(problem);
            });
            if (seen.member().filter(m -> !m.isDeployed()).isPresent()) {
                reported.add(seen.host());
            }
        }
        if (needsUser()) {
            context.cluster().reports().stream()
                    .filter(PreflightChecks::wasRefused)
                    .map(MemberReport::host)
                    .forEach(reported::add);
            if (!crossesOldest() || args.authentication().keepAuthentication()) {
                found.add(new ClusterProblem(
                        "the cluster",
                        "authentication is enabled, but no user was specified",
                        AuthStatus.CREDENTIALS_HELP));
            }
        }
        ClusterHealthCheck.findings(context.cluster(), outside).stream()
                .filter(f -> !reported.contains(f.who()))
                .forEach(found::add);
    }

    private boolean needsUser() {
        return context.authStatus() == AuthStatus.ON
                && args.access().user().isEmpty()
                && context.cluster().reports().stream().allMatch(PreflightChecks::wasRefused);
    }

    /**
     * Whether the member failed to respond or rejected a read. A member that reports its status without
     * authentication may still reject reads.
     */
    private static boolean wasRefused(MemberReport seen) {
        return switch (seen) {
            case MemberReport.Unresponsive _ -> true;
            case MemberReport.Answered answered -> answered.readFailure().isPresent();
        };
    }

    /** Whether the members will run a mix of 3.4 and 3.5 with authentication on, because the operator has asked for it. */
    static boolean keepsAuthentication(PreflightContext context, PreflightArguments args) {
        return args.authentication().keepAuthentication()
                && context.authStatus() != AuthStatus.OFF
                && new PreflightChecks(context, args).crossesOldest();
    }

    private void comparedReleases() {
        Stream.concat(
                        Stream.of(context.target(args.to())),
                        context.hosts().stream().flatMap(host -> context.runs(host).stream()))
                // The start checks see the patch release of a kept binary.
                .filter(release -> !ArchiveVersionReader.isMinor(release)
                        && !EtcdVersions.MATCHING_PERMISSION_CHECKS.includes(release))
                .forEach(release -> found.add(new ClusterProblem(
                        "the cluster",
                        "authentication cannot stay on with " + release + ", only with " + KeptAuthentication.RELEASES,
                        "change to such a release with etcd-patch.yml first, or disable authentication")));
    }

    private void authentication() {
        boolean crosses = crossesOldest();
        if (keepsAuthentication(context, args)) {
            comparedReleases();
        } else if (crosses && context.authStatus() == AuthStatus.ON) {
            found.add(AUTHENTICATION_ACROSS_34);
        } else if (crosses
                && context.authStatus() == AuthStatus.UNKNOWN
                && !context.cluster().answered().isEmpty()) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "cannot determine whether authentication is enabled; it must be disabled to change between 3.4 and 3.5",
                    "see etcdctl auth status"));
        }
    }

    /**
     * Checks for an enabled downgrade, which 3.5 members do not report. They exit if the cluster
     * version drops while a downgrade is enabled, and fail to start while it is (v3.5.33:
     * server/etcdserver/api/membership/downgrade.go, mustDetectDowngrade).
     */
    private void pending() {
        if (context.pending() == DowngradeStatus.ON) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "a downgrade is enabled, and its 3.5 members "
                            + (EtcdVersions.DOWNGRADE_BY_OPTION.includes(step.to())
                                    ? "would stop as soon as one runs " + step.to()
                                    : "cannot restart until it is cancelled"),
                    PendingDowngradeProbe.CANCEL_HELP));
        } else if (context.pending() == DowngradeStatus.UNKNOWN
                && context.authStatus() != AuthStatus.ON
                && context.cluster().hasQuorum()) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "cannot determine whether a downgrade is enabled",
                    "check that the leader is stable, and run again"));
        }
    }

    /** Whether the step is between 3.4 and 3.5, in either direction. */
    private boolean crossesOldest() {
        return !step.from().equals(step.to())
                && (EtcdVersions.DOWNGRADE_BY_OPTION.includes(step.from())
                        || EtcdVersions.DOWNGRADE_BY_OPTION.includes(step.to()));
    }

    /**
     * Blocks a rollback that must restart one of only two voters. Members that are down or already run the target
     * version are ignored, because they need no restart that would break the quorum.
     */
    private void twoVotersOnRollback() {
        ClusterState cluster = context.cluster();
        boolean restartsVoter = cluster.answered().stream()
                .filter(member -> !member.status().learner())
                .flatMap(member -> MinorVersion.parse(member.status().version()).stream())
                .anyMatch(minor -> !minor.equals(step.to()));
        if (Majority.needsBoth(cluster.voters().size()) && restartsVoter) {
            found.add(
                    new ClusterProblem(
                            "the cluster",
                            "the quorum requires both of its two voters, so neither can be restarted",
                            "add a new host to the inventory group etcd and run etcd-replace-member.yml, then run this playbook again"));
        }
    }

    private void members() {
        if (Majority.needsBoth(context.cluster().voters().size())) {
            found.add(new ClusterProblem(
                    "the cluster",
                    "the quorum requires both of its two voters, so restarting either one interrupts clients",
                    "add a third member first, or remove one"));
        }

        for (MemberReport.Answered a : context.cluster().answered()) {
            a.status()
                    .downgrade()
                    .filter(MemberStatus.Downgrade::enabled)
                    .filter(d -> MinorVersion.parse(d.target())
                            .filter(step.to()::equals)
                            .isEmpty())
                    .ifPresent(d -> found.add(new ClusterProblem(
                            "the cluster",
                            "a downgrade to " + d.target() + " is in progress, but this playbook's target is "
                                    + step.to(),
                            "finish it with "
                                    + MinorVersion.parse(d.target())
                                            .flatMap(target -> target.next().playbookTo(target))
                                            .orElse("the playbook that started it")
                                    + ", or roll it back: "
                                    + MinorVersion.parse(d.target())
                                            .map(MinorVersion::next)
                                            .orElse(step.from())
                                            .rollbackPlaybook())));
        }
    }

    private void apiServers() {
        for (HostReport seen : context.hosts()) {
            List<Member> others = context.hosts().stream()
                    .filter(other -> !other.equals(seen))
                    .flatMap(other -> other.member().stream())
                    .toList();
            seen.member()
                    .flatMap(member -> VersionChangeCheck.lastApiServer(member, others))
                    .ifPresent(problem -> found.add(new ClusterProblem(seen.host(), problem.what(), problem.help())));
        }
    }

    /** Compares each clock with the median, so that a single wrong clock is the one reported. */
    private void clocks() {
        double[] ahead = context.hosts().stream()
                .filter(h -> h.member().isPresent())
                .mapToDouble(HostReport::ahead)
                .sorted()
                .toArray();
        if (ahead.length < 2) {
            return;
        }
        double median = ahead[ahead.length / 2];
        double blur = context.hosts().stream()
                .filter(h -> h.ahead() == median)
                .mapToDouble(HostReport::uncertainty)
                .max()
                .orElse(0);
        for (HostReport seen : context.hosts()) {
            double off = seen.ahead() - median;
            if (seen.member().isPresent() && Math.abs(off) - seen.uncertainty() - blur > MAX_CLOCK_SKEW_SECONDS) {
                found.add(new ClusterProblem(
                        seen.host(),
                        String.format(
                                Locale.ROOT,
                                "its clock is about %.0f s %s the other hosts",
                                Math.abs(off),
                                off > 0 ? "ahead of" : "behind"),
                        "synchronize the clocks of all hosts with one time source"));
            }
        }
    }

    /** Lists the option rewrites, each once with the hosts that it applies to. */
    static List<String> rewrites(PreflightContext context, PreflightArguments args) {
        VersionStep step = VersionStep.of(context, args);
        SequencedMap<String, List<String>> rewrites = new LinkedHashMap<>();
        for (HostReport seen : context.hosts()) {
            MinorVersion now = context.runs(seen).map(MinorVersion::of).orElse(step.from());
            if (seen.member().filter(Member::isDeployed).isEmpty()
                    || now.equals(step.to())
                    || !ConfigTranslator.supports(now, step.to())) {
                continue;
            }
            MemberConfig config = seen.member().get().config(now);
            for (ConfigTranslation.Rewrite rewrite :
                    ConfigTranslator.translate(config, now, step.to()).rewrites()) {
                rewrites.computeIfAbsent(rewrite.toString(), _ -> new ArrayList<>())
                        .add(seen.host());
            }
        }
        return rewrites.entrySet().stream()
                .map(e -> String.join(", ", e.getValue()) + ": " + e.getKey())
                .toList();
    }
}
