package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Outputs;
import dev.rappel.modules.ReadOnlyModule;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.change.binary.ArchiveArchitectureReader;
import dev.rappel.modules.etcd.change.binary.ArchiveRequest;
import dev.rappel.modules.etcd.change.binary.ArchiveVersionReader;
import dev.rappel.modules.etcd.change.binary.ReleaseArchives;
import dev.rappel.modules.etcd.format.config.UnsupportedVersion;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.start.PatchRules;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines the next step of a version change, which proceeds one minor version at a time. */
public record NextVersionModule(MemberDiscovery discovery, ReleaseArchives archives)
        implements ReadOnlyModule<NextVersionArguments, NextVersionModule.State> {
    /**
     * The cluster's progress towards the target version.
     *
     * @param from the minor version that this step starts from, which is the running version farthest from the target
     * @param planned whether the cluster reaches that version only after earlier tasks of the plan have run
     * @param later what would block a later step
     * @param rollback whether the step abandons an unfinished downgrade
     * @param running the versions that the members run; empty after a planned rollback
     */
    public record State(
            MinorVersion from,
            ReleaseDirectory releases,
            boolean planned,
            LaterSteps.Findings later,
            boolean rollback,
            Set<VersionNumber> running) {
        public State {

            running = Set.copyOf(running);
        }

        private MinorVersion to(VersionNumber target) {
            return from.towards(MinorVersion.of(target));
        }

        /** Returns the minor versions whose release archives are still needed. */
        private Stream<MinorVersion> remainingMinors(VersionNumber target) {
            MinorVersion end = MinorVersion.of(target);
            return Stream.iterate(to(target), minor -> minor.towards(end))
                    .limit(1 + Math.abs(end.minor() - to(target).minor()));
        }
    }

    /**
     * Records that the cluster has reached this minor version.
     *
     * @param running the versions that the members run; empty after a rollback, which restores whichever patch
     *     release each host has backed up
     */
    private record Arrived(MinorVersion minor, Set<VersionNumber> running) implements Effect {}

    public static final ModuleSpec<NextVersionArguments> SPEC = ModuleSpec.of(
                    "etcd.next_version", NextVersionArguments.class, """
                    Determines the next step towards a version that may be several minor versions away, since \
                    etcd changes one minor version at a time. A directory holds a release for each step; \
                    a release that is missing, or that a later step would refuse, blocks the first step.\
                    """, """
                    - name: The first step
                      etcd.next_version:
                        target: 3.7.5
                        archives: releases
                      run_once: true
                      register: first
                    """)
            .results(
                    Outputs.text("from", "The minor version that the cluster runs."),
                    Outputs.text("to", "The next minor version; equal to `from` once the target is reached."),
                    Outputs.text("version", "The version to install in this step."),
                    Outputs.text("archive", "The path or URL of its release archive."),
                    Outputs.bool(
                            "rollback",
                            "Whether the step abandons an unfinished downgrade: members return to their previous"
                                    + " binaries."),
                    Outputs.bool(
                            "needed",
                            "Whether the step is needed: true for a rollback, or if any member runs a different version."));

    @Override
    public ModuleSpec<NextVersionArguments> spec() {
        return SPEC;
    }

    @Override
    public ObservationMethod<State> observe(ModuleCall<NextVersionArguments> call) {
        return new ObservationMethod.Direct<>(host -> {
            List<MemberStatus> members = Etcd.of(host, call).survey().answered().stream()
                    .map(MemberReport.Answered::status)
                    .toList();
            Set<VersionNumber> running = members.stream()
                    .flatMap(status -> VersionNumber.parse(status.version()).stream())
                    .collect(Collectors.toSet());
            Optional<MinorVersion> downgrade = members.stream()
                    .flatMap(status -> status.downgrade().stream())
                    .filter(MemberStatus.Downgrade::enabled)
                    .flatMap(enabled -> MinorVersion.parse(enabled.target()).stream())
                    .findFirst();
            ReleaseDirectory releases = ReleaseDirectory.of(host, call.args(), archives, architectures(host, call));
            Optional<MinorVersion> abandoned = abandonedDowngrade(running, downgrade, call.args());
            MinorVersion target = MinorVersion.of(call.args().target());
            MinorVersion from = abandoned.orElseGet(() -> farthest(running, target));
            State state = new State(
                    from,
                    releases,
                    false,
                    LaterSteps.ofCluster(
                            Etcd.of(host, call),
                            discovery,
                            from,
                            target,
                            call.args().authentication(),
                            call.args().waivers()),
                    abandoned.isPresent(),
                    running);
            verifyArchives(host, state, call.args());
            return state;
        });
    }

    private List<String> architectures(HostAccess host, ModuleCall<NextVersionArguments> call)
            throws Failure, InterruptedException {
        return Parallel.all(
                        host.partitionHosts(),
                        each -> architecture(each, call.on(each.name()).access().unit()))
                .stream()
                .flatMap(Optional::stream)
                .distinct()
                .sorted()
                .toList();
    }

    private Optional<String> architecture(HostAccess host, String unit) throws InterruptedException {
        try {
            return Optional.of(ArchiveArchitectureReader.releaseName(
                    discovery.on(host, unit).host().arch()));
        } catch (Failure unavailable) {
            return Optional.empty(); // The step's preflight reports why.
        }
    }

    /** Downloads and verifies the archives of all remaining steps, so that none of them fails after the first. */
    private void verifyArchives(HostAccess host, State state, NextVersionArguments args)
            throws Failure, InterruptedException {
        for (MinorVersion minor : state.remainingMinors(args.target()).toList()) {
            Optional<ReleaseDirectory.Archive> archive = state.releases().of(minor, args.target());
            if (archive.isPresent()) {
                boolean rollback = state.rollback() && minor.equals(state.to(args.target()));
                for (ReleaseDirectory.Archive each : state.releases().forAllHosts(archive.get())) {
                    var _ = archives.get(host, ArchiveRequest.at(each.location(), args.archiveOptions(), rollback));
                }
            }
        }
    }

    @Override
    public List<Path> downloadedFiles(ModuleCall<NextVersionArguments> call) {
        return archives.listed(call.args().archives());
    }

    private static MinorVersion farthest(Set<VersionNumber> running, MinorVersion target) {
        TreeSet<MinorVersion> minors =
                running.stream().map(MinorVersion::of).collect(Collectors.toCollection(TreeSet::new));
        if (minors.isEmpty()) {
            return target;
        }
        return minors.first().compareTo(target) < 0 ? minors.first() : minors.last();
    }

    /**
     * Returns the target of an unfinished downgrade that moves away from the requested version.
     *
     * <p>Once the downgrade is cancelled, an interrupted rollback is indistinguishable from an interrupted upgrade.
     * It is then completed as an upgrade, unless the requested patch release is one that an upgrade would not have
     * installed.
     *
     * @param enabled the target of the enabled downgrade
     */
    static Optional<MinorVersion> abandonedDowngrade(
            Set<VersionNumber> running, Optional<MinorVersion> enabled, NextVersionArguments args) {
        MinorVersion target = MinorVersion.of(args.target());
        MinorVersion lower = enabled.orElseGet(() -> farthest(running, target));
        List<VersionNumber> upper = running.stream()
                .filter(version -> MinorVersion.of(version).equals(lower.next()))
                .toList();
        if (lower.compareTo(target) >= 0 || upper.isEmpty()) {
            return Optional.empty();
        }
        boolean onlyRollback = !args.anyPatch()
                && upper.stream()
                        .anyMatch(version ->
                                (ArchiveVersionReader.isMinor(args.target()) || version.equals(args.target()))
                                        && PatchRules.ofTarget(lower, version).isPresent());
        return enabled.isPresent() || onlyRollback ? Optional.of(lower) : Optional.empty();
    }

    @Override
    public State predict(State observed, ModuleCall<NextVersionArguments> call, List<Act> earlier) {
        return earlier.stream()
                .flatMap(act -> act.effects(Arrived.class))
                .reduce((_, last) -> last)
                .map(arrived -> new State(
                        arrived.minor(), observed.releases(), true, LaterSteps.Findings.NONE, false, arrived.running()))
                .orElse(observed);
    }

    @Override
    public Change<State> diff(State state, ModuleCall<NextVersionArguments> call) {
        VersionNumber target = call.args().target();
        Optional<UnsupportedVersion> unsupported = UnsupportedVersion.among(
                Stream.concat(state.running().stream(), Stream.of(target)).map(MinorVersion::of));
        if (unsupported.isPresent()) {
            return new Change.Blocked<>(
                    unsupported.get().why(), unsupported.get().help());
        }
        List<String> missing = state.remainingMinors(target)
                .filter(minor -> state.releases().of(minor, target).isEmpty())
                .map(minor -> MinorVersion.of(target).equals(minor) ? target.written() : minor.toString())
                .toList();
        if (!missing.isEmpty()) {
            return new Change.Blocked<>(
                    "no release archive of etcd "
                            + String.join(" and ", missing)
                            + " in "
                            + state.releases().name(),
                    "download the upstream etcd-v….tar.gz into that directory"
                            + (state.releases().architectures().isEmpty()
                                    ? ""
                                    : ", for "
                                            + String.join(
                                                    " and ", state.releases().architectures())));
        }
        List<ClusterProblem> problems = state.later().problems();
        if (!problems.isEmpty() && !state.planned()) {
            return new Change.Blocked<>(ProblemsText.seen(problems), ProblemsText.help(problems));
        }
        MinorVersion to = state.to(target);
        boolean patchKnownLater = state.planned() && state.running().isEmpty();
        if ((state.from().equals(to) && !patchKnownLater) || call.done().isPresent()) {
            return new Change.None<>();
        }
        ReleaseDirectory.Archive archive = state.releases().of(to, target).orElseThrow();
        String description = state.rollback()
                ? "abandon the downgrade and restore the previous binaries"
                : "with "
                        + archive.fileName()
                        + (state.from().equals(to) ? ", if a member runs a different patch release" : "");
        Act step = Act.quiet(Act.Kind.CHECK, "etcd " + state.from() + " → " + to, description)
                .withEffects(List.of(new Arrived(to, state.rollback() ? Set.of() : Set.of(archive.version()))));
        return new Change.Some<>(
                List.of(step),
                state,
                state.planned() ? Set.of("from", "to", "version", "archive", "needed") : Set.of());
    }

    @Override
    public Notices notices(State state, ModuleCall<NextVersionArguments> call) {
        VersionNumber target = call.args().target();
        if (state.planned()) { // A later step's preflight, which reports them, cannot be planned yet.
            return Notices.of(Stream.of(
                            RemovedMetrics.between(state.from(), state.to(target))
                                    .note(),
                            RemovedCommands.between(state.from(), state.to(target)))
                    .flatMap(Optional::stream)
                    .toList());
        }
        List<ReleaseDirectory.Archive> releases = state.remainingMinors(target)
                .flatMap(minor -> state.releases().of(minor, target).stream())
                .toList();
        return state.later()
                .notices()
                .and(LaterSteps.ofReleases(releases, call.args().anyPatch()));
    }

    @Override
    public Value.MapValue result(State state, ModuleCall<NextVersionArguments> call) {
        VersionNumber target = call.args().target();
        MinorVersion to = state.to(target);
        ReleaseDirectory.Archive archive = state.releases().of(to, target).orElseThrow();
        return new ResultBuilder()
                .put("from", state.from().toString())
                .put("to", to.toString())
                .put("version", archive.version().written())
                .put("archive", archive.location())
                .put("rollback", state.rollback())
                .put("needed", state.rollback() || !state.running().equals(Set.of(archive.version())))
                .fields();
    }
}
