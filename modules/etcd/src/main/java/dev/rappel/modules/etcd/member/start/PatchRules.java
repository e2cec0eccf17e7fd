package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinimumPatches;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import java.util.Optional;

/** The patch releases that etcd's guides rule out for a change of version. Performs no I/O. */
public final class PatchRules {
    /** The variable that accepts them. */
    public record AnyPatch(
            @DefaultFromVariable(AnyPatch.VARIABLE) @DefaultValue("false")
            boolean anyPatch) {
        static final String VARIABLE = "etcd_any_patch";
    }

    private PatchRules() {}

    /** Returns a problem if a release is too old to be installed on a cluster that runs this minor version. */
    public static Optional<HostProblem> ofTarget(MinorVersion from, VersionNumber target) {
        MinorVersion to = MinorVersion.of(target);
        MinimumPatches minimums = MinimumPatches.of(from, to);
        if (!hasPatch(target) || target.patch() >= minimums.target()) {
            return Optional.empty();
        }
        String rollback = from.compareTo(to) < 0
                ? "; to return to the %s binaries that a downgrade kept on the hosts, run %s%s"
                        .formatted(to, to.rollbackPlaybook(), from.isNextTo(to) ? "" : " from " + to.towards(from))
                : "";
        return Optional.of(new HostProblem(
                target + " is too old a patch of " + to + ": " + minimums.fault(),
                "use " + to + "." + minimums.target() + " or newer" + rollback));
    }

    /** Returns a problem if a member that runs this release must not change to that minor version. */
    public static Optional<HostProblem> ofMember(VersionNumber running, MinorVersion to) {
        MinorVersion from = MinorVersion.of(running);
        if (!hasPatch(running) || !from.isNextTo(to)) {
            return Optional.empty();
        } else if (EtcdVersions.ONE_WAY_UPGRADE.includes(running)) {
            return Optional.of(new HostProblem(
                    "there is no safe rollback to %s, so a member that fails on %s stays down".formatted(running, to),
                    "upgrade the member to 3.4.32 or newer first, with etcd-patch.yml"));
        }
        int minimum = MinimumPatches.of(from, to).members();
        return running.patch() >= minimum
                ? Optional.empty()
                : Optional.of(new HostProblem(
                        "etcd does not support the step from %s to %s".formatted(running, to),
                        "upgrade the member to %s.%d or newer first, with etcd-patch.yml".formatted(from, minimum)));
    }

    private static boolean hasPatch(VersionNumber version) {
        return version.parts().size() > 2;
    }
}
