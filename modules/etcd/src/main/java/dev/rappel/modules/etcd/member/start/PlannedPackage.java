package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.CommandOutline;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PackageChange;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.member.discovery.Artifact;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.PackagedBinary;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The package that owns a member's binary, and that an act changes. */
public record PlannedPackage(PackagedBinary owner) {
    /** The upstream version, between the epoch and the distribution's revision. */
    private static final Pattern UPSTREAM = Pattern.compile("(?:\\d+:)?(\\d+\\.\\d+\\.\\d+)");

    /** Whether an act changes a package that is worth the query of {@link #of}. */
    public static boolean mayBeIn(Act act) {
        return act.effects(PackageChange.class).anyMatch(change -> change.name().contains("etcd"));
    }

    /**
     * Returns empty if neither the acts nor the changes before them are known to change that package.
     *
     * @param before the changes that the host does not show yet
     */
    public static Optional<PlannedPackage> of(HostAccess host, Member member, List<PendingChange> before, List<Act> own)
            throws Failure, InterruptedException {
        List<Act> acts = Stream.concat(before.stream().flatMap(change -> change.acts().stream()), own.stream())
                .toList();
        if (acts.stream().noneMatch(PlannedPackage::mayBeIn)
                || member.isContained()
                || before.stream().anyMatch(PlannedPackage::mayHold)) {
            return Optional.empty();
        }
        String path = member.etcd().map(Artifact::location).orElse("");
        return PackagedBinary.on(host, member).stream()
                .filter(binary -> binary.path().equals(path))
                .map(PlannedPackage::new)
                .filter(planned ->
                        acts.stream().anyMatch(act -> planned.versionAfter(act).isPresent()))
                .findFirst();
    }

    /** Whether a change may hold or pin a package, which the plan of a later update does not know yet. */
    private static boolean mayHold(PendingChange change) {
        return change.module().matches(".*(dpkg_selections|versionlock)")
                || change.acts().stream()
                        .anyMatch(act -> act.subject().matches("/etc/(apt|dnf|yum).*")
                                || act.effects(CommandOutline.class)
                                        .anyMatch(command -> command.text().matches("(?s).*(hold|versionlock).*")));
    }

    /** Returns the version of etcd that an act installs; empty if it leaves the package alone, or removes it. */
    public Optional<VersionNumber> versionAfter(Act act) {
        return act.effects(PackageChange.class)
                .filter(change -> withoutArchitecture(change.name()).equals(withoutArchitecture(owner.name())))
                .map(change -> UPSTREAM.matcher(change.after()))
                .filter(Matcher::lookingAt)
                .flatMap(version -> VersionNumber.parse(version.group(1)).stream())
                .findFirst();
    }

    private static String withoutArchitecture(String name) {
        return name.replaceFirst(":.*|\\.(x86_64|aarch64|ppc64le|s390x)$", "");
    }
}
