package dev.rappel.modules.etcd.guard;

import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.Failures;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccessByHost;
import dev.rappel.modules.etcd.change.binary.VersionRollback;
import dev.rappel.modules.etcd.change.restart.MemberRestartArguments;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.LiveManifest;
import dev.rappel.modules.etcd.member.start.LoadedUnit;
import dev.rappel.modules.etcd.member.start.MemberStart;
import dev.rappel.modules.etcd.member.start.Occasion;
import dev.rappel.modules.etcd.member.start.PatchRules;
import dev.rappel.modules.etcd.member.start.PlannedPackage;
import dev.rappel.modules.etcd.member.start.StartChecks;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.StartForecast;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the members that any task or rollback starts, and puts each through the {@link StartChecks}. */
record StartGuard(HostAccess host, UpcomingStart upcoming, GuardSettings settings) {
    private static final NoteKind UNREADABLE = new NoteKind("etcd-start-unreadable");
    private static final Pattern PROXY = Pattern.compile(" (gateway|grpc-proxy) ");
    private static final SafetyQuery HAS_SYSTEMD = SafetyQuery.of(
            "systemd",
            "if command -v systemctl >/dev/null && yes_or_no systemctl show -p Version >/dev/null 2>&1; then echo yes; fi");

    StartReview review() throws Failure, InterruptedException {
        // A defragmentation interrupts its member without a restart.
        if (upcoming.change().module().equals("etcd.defrag")) {
            return StartReview.NONE;
        }
        StartReview review = StartReview.NONE;
        Set<String> reviewed = new HashSet<>();
        for (String unit : units()) {
            review = review.and(review(unit, reviewed));
        }
        return review;
    }

    private String configuredUnit() throws Failure {
        return MemberDiscovery.fullName(EtcdGuardSettings.unit(settings, host.name()));
    }

    private List<String> interruptedUnits() {
        return upcoming.interrupted().stream()
                .filter(member -> member.service().equals("etcd"))
                .map(UpcomingStart.Interrupted::unit)
                .filter(unit -> !Disruption.NESTED_SYSTEMS.equals(new Disruption.Unit(unit)))
                .map(MemberDiscovery::fullName)
                .toList();
    }

    private Optional<CommandOutline> command() {
        return upcoming.change().acts().stream()
                .flatMap(act -> act.effects(CommandOutline.class))
                .findFirst();
    }

    /** Returns the units that may run a member which the start affects. Only a whole host needs a query for that. */
    private Set<String> units() throws Failure, InterruptedException {
        Set<String> units = new LinkedHashSet<>();
        for (MayStart start : upcoming.starts()) {
            switch (start.target()) {
                case Disruption.Unit(String name) -> {
                    units.addAll(interruptedUnits());
                    String unit = MemberDiscovery.fullName(name);
                    if (unit.equals(configuredUnit())
                            || (name.contains("etcd") && !name.matches(".*\\.(timer|target|mount|socket|path)"))
                            || (interruptedUnits().isEmpty() && isInEtcdGroup() && mayRunEtcd(unit))) {

                        units.add(unit);
                    }
                }
                case Disruption.Container(String name) -> {
                    units.addAll(interruptedUnits());
                    if (units.isEmpty() && (isEtcdModule() || name.matches("(.*[-_])?etcd([-_]?\\d+)?"))) {
                        units.add(configuredUnit());
                    }
                }
                case Disruption.WholeHost() -> {
                    // A command whose target is unknown counts only if it mentions etcd.
                    if (upcoming.reboots()
                            || command()
                                    .map(command -> command.text().contains("etcd"))
                                    .orElse(true)) {
                        units.addAll(interruptedUnits());
                        HostMembers.ifAny(host, configuredUnit()).members().stream()
                                .map(HostMembers.Server::unit)
                                .filter(unit -> unit.endsWith(".service"))
                                .forEach(units::add);
                    }
                }
            }
        }
        return units;
    }

    /** Only on such a host is the start of every unit worth a query. */
    private boolean isInEtcdGroup() {
        try {
            return settings.variable("group_names", host.name(), false).orElse(null)
                            instanceof Value.ListValue(List<Value> groups)
                    && groups.stream()
                            .anyMatch(group -> group instanceof Value.Text(String name) && name.contains("etcd"));
        } catch (Failure unknown) {
            return false; // An earlier task decides the groups.
        }
    }

    private boolean isEtcdModule() {
        return upcoming.change().module().startsWith("etcd.");
    }

    /** @param reviewed the members so far, of which a unit may be another name */
    private StartReview review(String unit, Set<String> reviewed) throws Failure, InterruptedException {
        boolean isMember = unit.equals(configuredUnit()) || interruptedUnits().contains(unit);
        Waivers waivers = settings.taskArguments(host.name()).orElse(null) instanceof MemberRestartArguments arguments
                ? arguments.waivers()
                : settings.fromVariables(Waivers.class, host.name());
        Member member;
        try {
            if (!isMeantForEtcd(unit)) {
                return unreadable(
                        unit,
                        unit.matches("(k3s|k0s|rke2).*") ? "its distribution configures etcd" : "set etcd_unit to it");
            }
            member = discover(unit);
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return lacksSystemd()
                    ? unreadable(unit, "systemd does not answer")
                    : StartFindings.undiscovered(failure).toReview(host, waivers, List.of());
        }
        StartForecast forecast = new StartForecast(occasion(), member, upcoming, etcdPackage(member));
        MemberStart start = withContext(forecast.start(), member, unit);
        if (!reviewed.add(member.unit())
                || !getsNewProcess(member, unit)
                || PROXY.matcher(member.serviceSettings().execStart()).find()) {
            return StartReview.NONE;
        } else if (!start.member().isDeployed()) {
            // Either an earlier task installs it, or something else runs it.
            return interruptedUnits().contains(unit)
                    ? unreadable(
                            startsContainer() ? "this pod or container" : unit, "what will run it cannot be seen yet")
                    : StartReview.NONE;
        } else if (!isMember
                && member.process().isEmpty()
                && (start.config().wrapper() || member.installed().isEmpty())) {
            return StartReview.NONE; // such as etcd-backup.service
        }
        MemberAccessByHost connections = EtcdGuardSettings.connections(
                settings, host, unit, interruptedUnits().size() <= 1);
        StartFindings findings = StartChecks.run(new Etcd(host, connections), start);
        if (skipsReload() && findings.all().stream().noneMatch(StartFindings.Finding::blocks)) {
            findings = findings.and(LoadedUnit.check(new Etcd(host, connections), start));
        }
        // An etcd module checks what it changes.
        Optional<String> postponed = StartChecks.postponed(start)
                .filter(_ -> upcoming.purpose() == ServiceMember.Purpose.PLAN
                        && member.host().isRoot()
                        && upcoming.before().stream()
                                .anyMatch(change -> !change.module().startsWith("etcd.")));
        StartReview review = findings.toReview(
                host,
                waivers,
                Stream.concat(forecast.versionChange().stream(), postponed.stream())
                        .toList());
        LostStart lost = new LostStart(host, upcoming, settings);
        review = review.and(
                new StartReview(List.of(), lost.atReboot(member).and(lost.byBypass(member, start)), List.of()));
        Optional<String> incomplete = LiveManifest.withLivePath(start).whyIncomplete();
        if (incomplete.isPresent()) {
            review = review.and(unreadable(member.displayName(), incomplete.get()));
        }
        return keepsData() && review.denials().isEmpty()
                ? review.withSafeguards(new MinorVersionChanges(host, settings)
                        .beforeStart(member, forecast, checkpoints(member, unit), upcoming, connections))
                : review;
    }

    private boolean keepsData() {
        return occasion() != Occasion.RESTORE && occasion() != Occasion.NEW_MEMBER;
    }

    private Optional<PlannedPackage> etcdPackage(Member member) throws Failure, InterruptedException {
        return PlannedPackage.of(
                host, member, upcoming.before(), upcoming.change().acts());
    }

    private boolean startsContainer() {
        return upcoming.starts().stream().anyMatch(start -> start.target() instanceof Disruption.Container);
    }

    private Member discover(String unit) throws Failure, InterruptedException {
        Member member = new MemberDiscovery(BinaryVersionCache.persistent()).on(host, unit);
        boolean installsDraft = occasion() == Occasion.ROLLBACK || (isEtcdModule() && !upcoming.reboots());
        return installsDraft ? member : LiveManifest.withoutDraft(host, member);
    }

    /** Whether a command starts the member next, and nothing reloads systemd until then. */
    private boolean skipsReload() {
        return upcoming.before().isEmpty()
                && !upcoming.reboots()
                && command()
                        .filter(command ->
                                !command.editsBeforeStart() && !command.text().contains("daemon-re"))
                        .isPresent();
    }

    /**
     * Whether root has set a unit up for etcd. Discovery runs the member's binary with the play's privileges, and any
     * user can have a process named etcd in a unit such as cron's. Only the mounts at a reboot justify that.
     */
    private boolean isMeantForEtcd(String unit) throws Failure, InterruptedException {
        return unit.contains("etcd")
                || unit.equals(configuredUnit())
                || (upcoming.reboots() && !unit.startsWith("k3s"))
                || runsEtcd(unit);
    }

    private boolean runsEtcd(String unit) throws Failure, InterruptedException {
        return SafetyQuery.of("the command of " + unit, "systemctl show -p ExecStart -- \"$1\"", unit)
                .output(host)
                .contains("/etcd ; argv");
    }

    /** A stopped member has no process by which the guard could find it. The review reports a query that fails. */
    private boolean mayRunEtcd(String unit) throws Failure, InterruptedException {
        try { // systemd answers no query about a template.
            return !unit.contains("@.") && runsEtcd(unit);
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return !lacksSystemd();
        }
    }

    private boolean lacksSystemd() throws Failure, InterruptedException {
        try {
            return HAS_SYSTEMD.lines(host).isEmpty();
        } catch (Failure failure) {
            Failures.throwIfUnreachable(failure);
            return false;
        }
    }

    private Occasion occasion() {
        if (upcoming.purpose() == ServiceMember.Purpose.ROLLBACK) {
            return Occasion.ROLLBACK;
        }
        return switch (upcoming.change().module()) {
            case "etcd.expired_ca_restart" -> Occasion.OUTAGE;
            case "etcd.restore" -> Occasion.RESTORE;
            case "etcd.bootstrap" -> Occasion.NEW_MEMBER;
            default -> upcoming.reboots() ? Occasion.REBOOT : Occasion.START;
        };
    }

    private boolean getsNewProcess(Member member, String unit) {
        if (upcoming.reboots()) {
            return member.process().isPresent() || member.startsWithHost();
        }
        // A module starts only what is stopped. A command may start a member that runs, which does nothing.
        boolean stoppedFirst =
                !upcoming.before().isEmpty() && interruptedUnits().contains(unit);
        return command().isEmpty()
                || !member.isRunning()
                || stoppedFirst
                || upcoming.starts().stream().anyMatch(MayStart::restarts);
    }

    private MemberStart withContext(MemberStart start, Member now, String unit) throws Failure {
        boolean hasProcess = start.member().process().isPresent();
        List<String> peerUrls =
                settings.taskArguments(host.name()).orElse(null) instanceof MemberRestartArguments arguments
                        ? arguments.wantedPeerUrls()
                        : List.of();
        return start.with(MemberStart.Trait.STRICT, isEtcdModule())
                .with(MemberStart.Trait.OUTAGE_ALLOWED, upcoming.surroundings().allowsOutage())
                .with(
                        MemberStart.Trait.WITH_PEERS,
                        (!isEtcdModule() || occasion() == Occasion.RESTORE)
                                && upcoming.surroundings().startsOtherHosts())
                .with(
                        MemberStart.Trait.WAS_SERVING,
                        !hasProcess && interruptedUnits().contains(unit))
                .with(
                        MemberStart.Trait.KEEPS_AUTHENTICATION,
                        settings.fromVariables(KeptAuthentication.class, host.name())
                                .keepAuthentication())
                .with(MemberStart.Trait.ASSUME_MOUNTED, EtcdGuardSettings.assumeMounted(settings, host.name()))
                .with(
                        MemberStart.Trait.ANY_PATCH,
                        settings.fromVariables(PatchRules.AnyPatch.class, host.name())
                                .anyPatch())
                .with(MemberStart.Trait.HAS_PREFLIGHT, settings.usesModule("etcd.preflight"))
                .with(
                        MemberStart.Trait.PUT_BACK,
                        VersionRollback.isUnderWay(host) || revertsRelease(start, checkpoints(now, unit)))
                .withPeerUrls(peerUrls)
                .withLastSeen(hasProcess ? Optional.empty() : lastSeen(start, now, unit));
    }

    /** A rollback cannot revert a command, and would then start the release that the command has installed. */
    private boolean revertsRelease(MemberStart start, List<MemberCheckpoint> checkpoints) {
        if (occasion() != Occasion.ROLLBACK) {
            return false;
        }
        List<VersionNumber> ran = checkpoints.stream()
                .flatMap(checkpoint -> checkpoint.running().stream())
                .toList();
        return !upcoming.before().isEmpty()
                || ran.isEmpty()
                || start.version().map(ran::contains).orElse(true);
    }

    /** Returns where a stopped member has last had its data in this run, or else before the planned edits. */
    private Optional<MemberStart.Directories> lastSeen(MemberStart start, Member member, String unit) {
        return checkpoints(member, unit).reversed().stream()
                .flatMap(checkpoint -> checkpoint.directories().stream())
                .findFirst()
                .or(() -> MemberStart.of(start.occasion(), member)
                        .directories()
                        .filter(before -> !start.directories().equals(Optional.of(before))));
    }

    /** Returns the member's checkpoints in this run, oldest first. */
    private List<MemberCheckpoint> checkpoints(Member member, String unit) {
        return upcoming.checkpoints().stream()
                .flatMap(byService -> byService.fields().get("etcd") instanceof Value.MapValue own
                        ? HostCheckpoint.of(own).members().stream()
                        : Stream.empty())
                .filter(checkpoint -> HostMembers.isSameUnit(checkpoint.unit(), unit)
                        || checkpoint.unit().equals(member.unit()))
                .toList();
    }

    private static StartReview unreadable(String name, String why) {
        return new StartReview(
                List.of(),
                Notices.of(UNREADABLE.of(
                        "cannot fully check that the etcd member of " + name + " will start again: " + why)),
                List.of());
    }
}
