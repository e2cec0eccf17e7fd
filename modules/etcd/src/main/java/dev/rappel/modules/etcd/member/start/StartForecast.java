package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.etcd.member.start.StartInput.BINARY;
import static dev.rappel.modules.etcd.member.start.StartInput.CLUSTER;
import static dev.rappel.modules.etcd.member.start.StartInput.Certainty.DOUBTFUL;
import static dev.rappel.modules.etcd.member.start.StartInput.Certainty.UNKNOWN;
import static dev.rappel.modules.etcd.member.start.StartInput.DATA;
import static dev.rappel.modules.etcd.member.start.StartInput.FILES;
import static dev.rappel.modules.etcd.member.start.StartInput.MOUNTS;
import static dev.rappel.modules.etcd.member.start.StartInput.NETWORK;
import static dev.rappel.modules.etcd.member.start.StartInput.OPTIONS;
import static dev.rappel.modules.etcd.member.start.StartInput.SPACE;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.ImageName;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberDiscovery;
import dev.rappel.modules.etcd.member.discovery.PlannedMemberStart;
import dev.rappel.modules.etcd.member.discovery.Supervisor;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.file.path.PlannedLink;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Predicts a member's start from its present state and the changes that precede the start. Does not contact a host.
 *
 * <p>An edit of its options and a new binary are applied. Any other change only makes the {@link StartInput}s uncertain
 * that it could affect, so a fault blocks exactly if no task could fix it.
 */
public final class StartForecast {
    private final Occasion occasion;
    private final Optional<PlannedPackage> etcdPackage;
    private final Map<StartInput, StartInput.Certainty> uncertain = new EnumMap<>(StartInput.class);
    private final Set<MemberStart.Trait> traits = EnumSet.noneOf(MemberStart.Trait.class);

    /** The acts on other files, which matter if the final options name them. */
    private final List<Act> fileActs = new ArrayList<>();

    private Member member;
    private boolean namesOtherFiles;
    private boolean followsStart;
    private Optional<VersionNumber> version;
    private Optional<VersionNumber> previousVersion;

    /** @param etcdPackage present if the start, or a change before it, replaces that package */
    public StartForecast(Occasion occasion, Member now, UpcomingStart upcoming, Optional<PlannedPackage> etcdPackage) {
        this.occasion = occasion;
        this.etcdPackage = etcdPackage;
        member = upcoming.change().acts().stream()
                .filter(act -> !now.isDeployed()
                        && act.difference().isPresent()
                        && act.effects().contains(new ServiceStart(Supervisor.POD.target(now))))
                .findFirst()
                .map(act -> PlannedConfigFiles.withManifest(now, act))
                .orElse(now);
        version = now.installed();
        previousVersion = now.runningVersion().or(now::installed);
        // A wrapper may run etcd where discovery does not find it, with other paths, and listening on the member's
        // ports.
        boolean hidden = now.process().isEmpty()
                && now.activity().isActive()
                && start().config().wrapper();
        if (!now.host().isRoot() || hidden) {
            mark(UNKNOWN, BINARY, DATA, FILES, NETWORK, SPACE);
        }
        upcoming.surroundings()
                .before()
                .forEach(
                        change -> applyToCluster(change, upcoming.surroundings().allowsOutage()));
        upcoming.before().forEach(this::apply);
        if (upcoming.purpose() == ServiceMember.Purpose.PLAN
                && upcoming.before().stream().anyMatch(StartForecast::onlyControlsServices)) {
            traits.add(MemberStart.Trait.AFTER_COMMAND);
        }
        applyOwn(upcoming.change());
        if (namesOtherFiles) {
            adoptNamedFiles(upcoming.purpose());
        }
        MemberStart start = start();
        fileActs.forEach(act -> touch(act, start));
    }

    public MemberStart start() {
        MemberStart start = MemberStart.of(occasion, member, version).withUncertain(uncertain);
        for (MemberStart.Trait trait : traits) {
            start = start.with(trait);
        }
        return start;
    }

    /** Returns the version that starts; empty if that is unknown. */
    public Optional<VersionNumber> nextVersion() {
        return uncertain.get(BINARY) == UNKNOWN ? Optional.empty() : version;
    }

    /** Returns the version that has started last. Of a member that is stopped, only the installed one is known. */
    public Optional<VersionNumber> previousVersion() {
        return previousVersion;
    }

    /** Whether an earlier change starts the member too. */
    public boolean followsStart() {
        return followsStart;
    }

    /** Whether {@code etcd.binary} puts an earlier version back. */
    public boolean putsBackVersion() {
        return traits.contains(MemberStart.Trait.PUT_BACK);
    }

    /** Returns the versions before and after the start, if they are known and differ. */
    public Optional<String> versionChange() {
        return nextVersion()
                .flatMap(next -> previousVersion
                        .filter(previous -> !previous.equals(next))
                        .map(previous -> "etcd " + previous.written() + " → " + next.written()));
    }

    private void mark(StartInput.Certainty certainty, StartInput... inputs) {
        for (StartInput input : inputs) {
            uncertain.merge(input, certainty, BinaryOperator.maxBy(Comparator.naturalOrder()));
        }
    }

    /** An etcd module is there to change what it touches, so a fault that it is about to fix is not worth a note. */
    private static StartInput.Certainty certaintyAfter(PendingChange change) {
        return change.module().startsWith("etcd.") ? UNKNOWN : DOUBTFUL;
    }

    /** The planner assumes that a service may do anything when it starts. {@link #control} is more exact. */
    private static boolean isPredictable(PendingChange change) {
        return change.predictable()
                || (!change.acts().isEmpty()
                        && Set.of(ChangeReach.UNITS, ChangeReach.MEMBER).contains(ChangeReach.of(change)));
    }

    /** The content of the files may be unknown, but files alone do not change a running cluster. */
    private static boolean unpacks(PendingChange change) {
        return change.acts().stream()
                .anyMatch(
                        act -> act.effects(FileEffect.Unpacked.class).findAny().isPresent());
    }

    private static Stream<CommandOutline> commands(PendingChange change) {
        return change.acts().stream().flatMap(act -> act.effects(CommandOutline.class));
    }

    private static boolean onlyControlsServices(PendingChange change) {
        return commands(change).anyMatch(command -> !command.edits());
    }

    private void applyToCluster(PendingChange change, boolean allowsOutage) {

        if (allowsOutage && change.acts().stream().anyMatch(act -> act.disrupts() || onlyControlsServices(change))) {
            mark(DOUBTFUL, CLUSTER); // It may take the quorum away.
        }
        boolean local = switch (ChangeReach.of(change)) {
            case NOTHING, MEMBER, PACKAGES, ACCOUNTS -> true;
            case CLUSTER, SPACE, CERTIFICATES, ANYTHING -> false;
            case UNITS, ACTS ->
                isPredictable(change)
                        || unpacks(change)
                        || commands(change)
                                .anyMatch(command ->
                                        !command.edits() && !command.text().matches("(?s).*(curl|kill).*"));
        };
        if (!local) {
            mark(certaintyAfter(change), CLUSTER);
        }
    }

    private void apply(PendingChange change) {
        switch (ChangeReach.of(change)) {
            case NOTHING, CLUSTER -> {}
            case SPACE -> mark(UNKNOWN, SPACE);
            case CERTIFICATES, ACCOUNTS -> mark(UNKNOWN, FILES);
            case ANYTHING -> mark(UNKNOWN, StartInput.values());
            case PACKAGES -> {
                if (installPackage(change)) {
                    change.acts().stream().filter(Act::disrupts).forEach(this::control);
                } else {
                    mark(DOUBTFUL, BINARY, DATA, FILES, NETWORK, SPACE);
                }
            }
            case MEMBER, UNITS, ACTS -> {
                if (onlyControlsServices(change)) {
                    change.acts().forEach(this::control);
                } else if (isPredictable(change) || change.acts().stream().anyMatch(this::unpacksBinary)) {
                    change.acts().forEach(act -> apply(act, change));
                } else {
                    mark(certaintyAfter(change), StartInput.values());
                }
            }
        }
    }

    /** Returns whether a change installs a known version of etcd's package. */
    private boolean installPackage(PendingChange change) {
        Optional<VersionNumber> installed = change.acts().stream()
                .flatMap(act -> etcdPackage.flatMap(planned -> planned.versionAfter(act)).stream())
                .findFirst();
        if (installed.isPresent()) {
            install(installed, false);
            mark(DOUBTFUL, FILES, NETWORK, SPACE);
        }
        return installed.isPresent();
    }

    private void apply(Act act, PendingChange change) {
        boolean controls = act.disrupts() || act.startsService();
        if (change.module().equals("etcd.binary")) {
            act.effects(PlannedBinary.class)
                    .filter(binary -> isBinary(binary.replaced()))
                    .forEach(binary -> install(binary.version(), binary.back()));
        } else if (act.subject().startsWith("/")
                && act.effects(PlannedMemberStart.class).findAny().isEmpty()) {
            write(act);
        } else if (!controls && ChangeReach.of(change) != ChangeReach.UNITS) {
            mark(certaintyAfter(change), StartInput.values());
        }
        if (controls) {
            control(act);
        }
    }

    /** The call that starts the member may change its files first. Nothing can be checked between the two. */
    private void applyOwn(PendingChange change) {
        if (installPackage(change)) {
            return;
        }
        Optional<CommandOutline> command = commands(change).findFirst();
        if (command.isPresent()
                ? command.get().editsBeforeStart()
                : !isPredictable(change) && occasion == Occasion.START) {
            mark(DOUBTFUL, BINARY, DATA, FILES, NETWORK, SPACE);
            // A wrong guess about these two loses a cluster, so the text must suggest that it changes them.
            String text = command.map(CommandOutline::text).orElse("");
            if (text.matches("(?is).*force.new.*")
                    || member.files().stream().anyMatch(file -> text.contains(file.path()))) {
                mark(DOUBTFUL, OPTIONS);
            }
            if (text.contains("fstab")) {
                mark(DOUBTFUL, MOUNTS);
            }
        } else if (command.isEmpty() && !change.module().startsWith("etcd.")) {
            change.acts().stream().filter(act -> act.subject().startsWith("/")).forEach(this::write);
        }
    }

    private void control(Act act) {
        Disruption.Target own = member.supervisor().target(member);
        Predicate<Disruption.Target> isOwn = target -> target.equals(own)
                || (target instanceof Disruption.Unit(String name)
                        && MemberDiscovery.fullName(name).equals(member.unit()));
        for (MayStart start : UpcomingStart.startsOf(List.of(act))) {
            if (isOwn.test(start.target()) || act.reboots()) {
                // That start has its own checks, and what it leaves cannot be observed yet.
                mark(UNKNOWN, DATA, CLUSTER);
                previousVersion = version;
                followsStart = true;
            } else {
                mark(DOUBTFUL, DATA, FILES, MOUNTS, NETWORK); // such as a mount unit
            }
        }
        if (act.effects(CommandOutline.class).findAny().isPresent()
                || act.effects(Disruption.class).map(Disruption::target).anyMatch(isOwn.negate())) {
            mark(DOUBTFUL, NETWORK); // It may free a port.
        }
    }

    private void write(Act act) {
        if (FileImpact.changesOnlyPermissions(act)) {
            fileActs.add(act);
        } else if (isBinary(act.subject()) || isBinary(act.place())) {
            install(LocalBinaryVersion.uploadedBy(act), false);
        } else if (unpacksBinary(act)) {
            install(LocalBinaryVersion.uploadedBy(act), false);
            fileActs.add(act);
        } else if (PlannedConfigFiles.configures(member, act)) {
            PlannedConfigFiles.after(member, act)
                    .ifPresentOrElse(this::reconfigure, () -> mark(UNKNOWN, OPTIONS, BINARY));
        } else {
            fileActs.add(act);
        }
    }

    private boolean unpacksBinary(Act act) {
        String path = member.etcd().map(Artifact::location).orElse("");
        return path.startsWith("/")
                && isBinary(path)
                && act.effects(FileEffect.Unpacked.class).anyMatch(unpacked -> unpacked.affects(new HostPath(path)));
    }

    private boolean isBinary(String path) {
        return member.etcd()
                        .map(Artifact::location)
                        .orElseGet(() -> start().config().executable())
                        .equals(path)
                && !member.scripts().contains(path);
    }

    private void install(Optional<VersionNumber> installed, boolean back) {
        version = installed;
        traits.add(MemberStart.Trait.NEW_BINARY);
        if (back) {
            traits.add(MemberStart.Trait.PUT_BACK);
        }
        if (installed.isEmpty()) {
            mark(UNKNOWN, BINARY);
        }
    }

    private void reconfigure(Member edited) {
        MemberStart before = start();
        member = edited;
        MemberStart after = start();
        if (!before.environmentFiles().equals(after.environmentFiles())
                || !before.config().configFile().equals(after.config().configFile())) {
            namesOtherFiles = true;
        }
        // A manifest that cannot be parsed names no image.
        if (!program(before).equals(program(after))
                && (member.pod().isEmpty() || member.nextImage().isPresent())) {
            install(ImageName.version(program(after)), false);
        }
    }

    /** Discovery has not read the files that the unit names now, but tasks may write them. Only a plan has their unmasked text. */
    private void adoptNamedFiles(ServiceMember.Purpose purpose) {
        Optional<Member> adopted = PlannedConfigFiles.withNamedFiles(start(), fileActs);
        if (adopted.isEmpty() || purpose != ServiceMember.Purpose.PLAN) {
            mark(UNKNOWN, OPTIONS);
            return;
        }
        member = adopted.get();
        if (fileActs.removeIf(act -> PlannedConfigFiles.configures(member, act))) {
            mark(UNKNOWN, FILES);
        }
    }

    private static String program(MemberStart start) {
        return start.member().nextImage().orElse(start.config().executable());
    }

    /** Marks the inputs that an act on any other path affects. */
    private void touch(Act act, MemberStart start) {
        FileImpact impact = new FileImpact(act, start);
        boolean content = !FileImpact.changesOnlyPermissions(act);
        if (impact.onData() || impact.onReferencedFile() || (!content && impact.onBinary())) {
            mark(UNKNOWN, FILES);
        }
        if ((content || version.isEmpty()) && impact.onBinary() && !unpacksBinary(act)) {
            install(Optional.empty(), false);
        }
        if (!content) {
            return;
        }
        if (impact.onData()) {
            mark(UNKNOWN, DATA);
        }
        if (impact.onOptions()) {
            mark(UNKNOWN, OPTIONS, BINARY);
        } else if (act.effects(PlannedLink.class).findAny().isPresent()) {
            mark(DOUBTFUL, BINARY, DATA, FILES); // Any of their paths may lead through the link.
        }
        if (impact.onMounts()) {
            mark(UNKNOWN, MOUNTS);
            traits.add(MemberStart.Trait.MOUNTS_EDITED);
        }
        if (act.kind() == Act.Kind.REMOVE) {
            mark(DOUBTFUL, SPACE);
        }
    }
}
