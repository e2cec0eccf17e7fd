package dev.rappel.modules.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.Optional;

/** Detects whether a user's command rebooted the host, and waits until the host is back. */
public final class PossibleReboot {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The number of consecutive polls that must show that no shutdown is pending, in case a request is on its way. */
    private static final int QUIET_POLLS = 3;

    private final HostAccess host;
    private final BootState before;
    private final Duration timeout;

    private PossibleReboot(HostAccess host, BootState before, Duration timeout) {
        this.host = host;
        this.before = before;
        this.timeout = timeout;
    }

    /** Records the host's current boot ID. Must be called before the command runs. */
    public static PossibleReboot on(HostAccess host, Duration timeout) throws Failure, InterruptedException {
        return new PossibleReboot(host, RebootModule.readBootState(host, false), timeout);
    }

    /**
     * Waits for a reboot, unless systemd and logind show that the command has requested none. Returns whether there was one.
     *
     * @param detached whether the command has left the request to a background job, which they know nothing about
     */
    public boolean await(boolean detached) throws Failure, InterruptedException {
        RebootWatch watch = new RebootWatch(host, before, timeout, "deadline");
        int quietPolls = 0;
        while (true) {
            Optional<String> pending;
            try {
                BootState now = RebootModule.readBootState(host, false);
                if (!now.id().equals(before.id())) {
                    break;
                }
                pending = now.shutdown().isRuledOutSince(before.shutdown())
                        ? Optional.of("the command's background job has not requested the reboot yet")
                                .filter(_ -> detached)
                        : Optional.of(now.shutdown().state().description());
            } catch (Failure failure) {
                pending = Optional.of(RebootWatch.describeOutage(failure));
            }
            quietPolls = pending.isPresent() ? 0 : quietPolls + 1;
            if (quietPolls == QUIET_POLLS) {
                return false;
            }
            if (pending.isPresent() && watch.elapsed().compareTo(timeout) >= 0) {
                throw watch.timedOut(pending.get());
            }
            pending.ifPresent(state -> watch.report("rebooting", state));
            host.pause(POLL_INTERVAL);
        }
        watch.awaitBoot();
        return true;
    }
}
