package dev.rappel.modules.etcd.job.preflight;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.module.Notices;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Installation;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.PackagedBinary;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.ChangeHazards;
import dev.rappel.modules.etcd.member.start.PatchRules;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartHazards;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the hazards and notes of a version change. Has no side effects. */
record PreflightNotices(PreflightContext context, PreflightArguments args) {

    private static final NoteKind ALARM_WITH_AUTHENTICATION = new NoteKind("etcd-alarm-with-authentication");
    private static final NoteKind MISSING_CALL = new NoteKind("etcd-missing-call");

    Notices find() {
        if (PreflightChecks.isComplete(context, args)) {
            return Notices.NONE;
        }
        VersionStep step = VersionStep.of(context, args);
        List<Notice> notices = new ArrayList<>();
        for (HostReport report : context.hosts()) {
            Notices start = report.start().notices(args.waivers()).on(report.host());
            // A rollback must work on a degraded cluster, and changes the files first. Each start has its own checks.
            notices.addAll(args.back() ? start.notes() : start.all());
            notices.addAll(Notices.of(patches(report, step)).on(report.host()).all());
            if (!args.back()) {
                notices.addAll(
                        Notices.of(binaries(report, step)).on(report.host()).all());
            }
        }
        if (!args.back()) {
            context.cluster().listed().stream()
                    .filter(ListedMember::learner)
                    .map(this::learner)
                    .forEach(notices::add);
        }
        if (PreflightChecks.keepsAuthentication(context, args)) {
            notices.add(KeptAuthentication.RISK
                    .toHazard(StartHazards.of(StartCheck.ACCESS_CONTROL))
                    .acceptedBy(KeptAuthentication.VARIABLE)
                    .on(context.hosts().stream().map(HostReport::host).toList()));
        }
        if (PreflightChecks.keepsAuthentication(context, args) && mixesPermissionChecks()) {
            notices.addAll(underAlarm());
        }
        notices.addAll(forClients(step));
        return Notices.of(notices);
    }

    private boolean mixesPermissionChecks() {
        return Stream.concat(
                        Stream.of(context.target(args.to())),
                        context.hosts().stream().flatMap(host -> context.runs(host).stream()))
                .anyMatch(EtcdVersions.CHECKS_PERMISSIONS_UNDER_ALARM::includes);
    }

    /** A rollback must go on, because it ends the mix of versions. */
    private List<Notice> underAlarm() {
        String risk =
                "after a NOSPACE alarm, only the 3.4 members would apply a delete that is not permitted, and the data would diverge";
        if (context.nearQuota().isEmpty() || args.back()) {
            return List.of(
                    ALARM_WITH_AUTHENTICATION.of("keep the databases below their quota during the roll: " + risk));
        }
        return context.nearQuota().stream()
                .<Notice>map(usage -> ChangeHazards.AUTHENTICATION_NEAR_QUOTA
                        .of(usage.describe() + "; " + risk)
                        .on(usage.host()))
                .toList();
    }

    private List<Hazard> patches(HostReport report, VersionStep step) {
        // A rollback puts the previous release back, whatever its patch.
        Optional<HostProblem> target =
                args.back() ? Optional.empty() : PatchRules.ofTarget(step.from(), context.target(args.to()));
        return Stream.concat(
                        target.stream(),
                        context.runs(report).flatMap(running -> PatchRules.ofMember(running, step.to())).stream())
                .map(problem -> problem.toHazard(ChangeHazards.OLD_PATCH, args.anyPatch()))
                .toList();
    }

    private List<Hazard> binaries(HostReport report, VersionStep step) {
        Optional<Member> member = report.member().filter(Member::isDeployed);
        if (member.isEmpty()) {
            return List.of();
        }
        List<Hazard> hazards = new ArrayList<>();
        for (PackagedBinary binary : report.packaged()) {
            if (!binary.held()) {
                String what = "%s belongs to the package %s, whose next upgrade would overwrite it"
                        .formatted(binary.path(), binary.name());
                hazards.add(new HostProblem(what, binary.help())
                        .toHazard(ChangeHazards.PACKAGED_BINARY, args.allowPackaged()));
            }
        }
        if (member.get().installedMinor().equals(Optional.of(step.to()))) {
            return List.copyOf(hazards);
        }
        for (String other : member.get()
                .hostInstallation()
                .map(Installation.Binaries::otherUsers)
                .orElse(List.of())) {
            if (!isChangedToo(member.get(), other)) {
                hazards.add(
                        ChangeHazards.SHARED_BINARY
                                .of(
                                        other
                                                + " runs the same binary, and would use the new version at its next start",
                                        args.allowShared())
                                .withRemedy(
                                        "install a separate binary for that service, or accept this and change its version right afterwards"));
            }
        }
        return List.copyOf(hazards);
    }

    /** Whether a unit on a member's machine is the member of another host of this run. */
    private boolean isChangedToo(Member member, String unit) {
        return context.hosts().stream()
                .flatMap(report -> report.member().stream())
                .anyMatch(other -> other.unit().equals(unit) && other.host().isSameMachine(member.host()));
    }

    private Hazard learner(ListedMember member) {
        String id = MemberStatus.hex(member.id());
        // A member has no name until its first start.
        HostProblem problem = member.name().isEmpty()
                ? new HostProblem(
                        "a learner was added and never started: " + id,
                        "start the learner, or run etcdctl member remove " + id)
                : new HostProblem(
                        context.cluster().name(member.id()) + " is a learner",
                        "promote or remove it first: etcdctl member promote " + id);
        return problem.toHazard(ChangeHazards.LEARNER, args.allowLearners()).about(id);
    }

    private static List<Note> forClients(VersionStep step) {
        List<Note> notes = new ArrayList<>();

        RemovedMetrics.between(step.from(), step.to()).note().ifPresent(notes::add);
        RemovedCommands.between(step.from(), step.to()).ifPresent(notes::add);
        if (EtcdVersions.RANGE_STREAM.includes(step.from()) && !EtcdVersions.RANGE_STREAM.includes(step.to())) {
            notes.add(MISSING_CALL.of(step.to() + " lacks the call RangeStream; its clients must use Range"));
        }
        return notes;
    }
}
