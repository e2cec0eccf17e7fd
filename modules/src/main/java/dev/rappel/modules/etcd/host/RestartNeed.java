package dev.rappel.modules.etcd.host;

import java.util.Optional;

/**
 * Whether the member runs what is on the disk.
 *
 * @param oldProgram whether the process runs another program than the one on the disk, now or after
 *     what is planned before
 * @param oldConfig whether the configuration changed after the process was started, likewise
 * @param hindrance why it must not be started with what is on the disk
 * @param started whether an earlier task of the plan starts or restarts it
 */
public record RestartNeed(
        DiscoveredMember member,
        boolean oldProgram,
        boolean oldConfig,
        Optional<HostProblem> hindrance,
        boolean started) {
    RestartNeed(
            DiscoveredMember member,
            boolean oldProgram,
            boolean oldConfig,
            Optional<HostProblem> hindrance) {
        this(member, oldProgram, oldConfig, hindrance, false);
    }

    static RestartNeed of(DiscoveredMember member) {
        return new RestartNeed(
                member,
                member.runsOldProgram(),
                member.runsOldConfig(),
                RestartHindrances.hindrance(member));
    }

    /** The same with what came out later. */
    RestartNeed with(Optional<HostProblem> found) {
        return new RestartNeed(member, oldProgram, oldConfig, hindrance.or(() -> found), started);
    }

    boolean isUp() {
        return started || member.isWell();
    }

    boolean isFresh() {
        return isUp() && !oldProgram && !oldConfig;
    }
}
