package dev.rappel.modules.etcd.change.restart;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.modules.etcd.change.options.KeepsStartConditions;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import java.util.List;
import java.util.Optional;

/**
 * Whether a member needs a restart to pick up the binary and configuration on disk.
 *
 * @param oldBinary whether the running binary differs from the installed one, now or after earlier
 *     planned acts
 * @param oldConfig whether the configuration changed after the process started, now or after
 *     earlier planned acts
 * @param hindrance why it must not be started with the files on disk; only determined for {@code read_only}
 * @param started whether an earlier task of the plan starts or restarts it
 * @param denial why the guards would deny the restart in the present state of the cluster
 */
public record RestartNeed(
        Member member,
        boolean oldBinary,
        boolean oldConfig,
        Optional<HostProblem> hindrance,
        boolean started,
        Optional<Denial> denial) {

    /** Why the guards would deny the restart, and which earlier changes may remove the cause. */
    record Denial(HostProblem problem, Change.Lifted lifted) {
        Denial(HostProblem problem) {
            this(problem, Change.Lifted.BY_PROGRAMS);
        }

        /** Returns the denial after these acts on the member's own host, which may for example renew a certificate. */
        Denial after(List<Act> earlier) {
            return KeepsStartConditions.holdAfter(earlier) ? this : new Denial(problem, Change.Lifted.BY_ACTS);
        }
    }

    RestartNeed(Member member, boolean oldBinary, boolean oldConfig) {
        this(member, oldBinary, oldConfig, Optional.empty(), false, Optional.empty());
    }

    public static RestartNeed of(Member member) {
        return new RestartNeed(member, member.runsOldBinary(), member.runsOldConfig());
    }

    RestartNeed withHindrance(Optional<HostProblem> found) {
        return new RestartNeed(member, oldBinary, oldConfig, found, started, denial);
    }

    RestartNeed withDenial(Optional<Denial> found) {
        return new RestartNeed(member, oldBinary, oldConfig, hindrance, started, found);
    }

    boolean isUp() {
        return started || member.isRunning();
    }

    public boolean isFresh() {
        return isUp() && !oldBinary && !oldConfig;
    }
}
