package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the {@link PatchRules} to a start. Putting back the release that ran before is always allowed. */
final class ReleaseRule implements StartRule {
    private static final String HAS_RUN = ScriptFactory.text(ReleaseRule.class, "has-run.sh");

    @Override
    public List<Fault> evaluate(MemberStart start, StartProbe probe) throws Failure, InterruptedException {
        if (start.minor().isEmpty()
                || start.has(MemberStart.Trait.PUT_BACK)
                || start.has(MemberStart.Trait.HAS_PREFLIGHT)) {
            return List.of();
        }
        VersionNumber next = start.version().orElseThrow();
        List<HostProblem> problems = problems(start, probe, next);
        if (problems.isEmpty() || ranBefore(start, probe, next)) {
            return List.of();
        }
        return problems.stream()
                .map(problem -> Fault.harm(problem)
                        .waivedBy(PatchRules.AnyPatch.VARIABLE, start.has(MemberStart.Trait.ANY_PATCH)))
                .toList();
    }

    private static List<HostProblem> problems(MemberStart start, StartProbe probe, VersionNumber next)
            throws Failure, InterruptedException {
        MinorVersion to = MinorVersion.of(next);
        Optional<VersionNumber> running = start.member().runningVersion();
        Optional<MinorVersion> from = probe.previousMinor();
        if (from.isPresent() && from.get().isNextTo(to)) {
            return Stream.concat(
                            PatchRules.ofTarget(from.get(), next).stream(),
                            running.flatMap(release -> PatchRules.ofMember(release, to)).stream())
                    .toList();
        }
        // Within a minor version, only the releases that lose writes are worth refusing.
        boolean wasSafe = running.isPresent() && !EtcdVersions.INCONSISTENT_AFTER_CRASH.includes(running.get());
        return wasSafe && next.parts().size() > 2 && EtcdVersions.INCONSISTENT_AFTER_CRASH.includes(next)
                ? List.of(new HostProblem(
                        EtcdVersions.inconsistencyWarning(next).orElseThrow(), "use the latest patch of " + to))
                : List.of();
    }

    private static boolean ranBefore(MemberStart start, StartProbe probe, VersionNumber next)
            throws Failure, InterruptedException {
        boolean isKept =
                start.member().etcd().stream().anyMatch(etcd -> etcd.kept().contains(next));

        if (isKept) {
            return true;
        }
        boolean leavesDowngrade = probe.witness()
                .flatMap(witness -> witness.status().downgrade())
                .filter(MemberStatus.Downgrade::enabled)
                .flatMap(downgrade -> MinorVersion.parse(downgrade.target()))
                .filter(target -> target.next().equals(MinorVersion.of(next)))
                .isPresent();
        return leavesDowngrade
                || !BestEffortQuery.output(
                                probe.host(),
                                ScriptFactory.reading(
                                        HAS_RUN,
                                        start.member().unit(),
                                        next.written().replaceFirst("^v", "")))
                        .isBlank();
    }
}
