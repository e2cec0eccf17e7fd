package dev.rappel.modules.etcd.host.restart;

import dev.rappel.modules.etcd.host.member.DiscoveredMember;
import dev.rappel.modules.etcd.host.member.HostProblem;
import dev.rappel.modules.etcd.host.member.RestartBlockers;
import java.util.Optional;

/**
 * Whether a member needs a restart to pick up the binary and configuration on disk.
 *
 * @param oldBinary whether the running binary differs from the installed one, now or after earlier
 *     planned acts
 * @param oldConfig whether the configuration changed after the process started, now or after
 *     earlier planned acts
 * @param blocker why it must not be started with the files on disk
 * @param started whether an earlier task of the plan starts or restarts it
 * @param denial why the guards would deny the restart in the present state of the cluster
 */
public record RestartNeed(
        DiscoveredMember member,
        boolean oldBinary,
        boolean oldConfig,
        Optional<HostProblem> blocker,
        boolean started,
        Optional<HostProblem> denial) {
    RestartNeed(DiscoveredMember member, boolean oldBinary, boolean oldConfig, Optional<HostProblem> blocker) {
        this(member, oldBinary, oldConfig, blocker, false, Optional.empty());
    }

    public static RestartNeed of(DiscoveredMember member) {
        return new RestartNeed(member, member.runsOldBinary(), member.runsOldConfig(), RestartBlockers.blocker(member));
    }

    /** Returns a copy with this blocker, unless there already is one. */
    RestartNeed with(Optional<HostProblem> found) {
        return new RestartNeed(member, oldBinary, oldConfig, blocker.or(() -> found), started, denial);
    }

    RestartNeed withDenial(Optional<HostProblem> found) {
        return new RestartNeed(member, oldBinary, oldConfig, blocker, started, found);
    }

    boolean isUp() {
        return started || member.isRunning();
    }

    public boolean isFresh() {
        return isUp() && !oldBinary && !oldConfig;
    }
}
