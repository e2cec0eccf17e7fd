package dev.rappel.modules.host;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.ScriptFactory;
import java.time.Duration;
import java.util.Optional;

/** Detects whether a user's command rebooted the host, and waits until the host is back. */
public final class PossibleReboot {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * The number of consecutive polls that must find the host running before concluding that it is not rebooting. One
     * poll is not enough, because logind starts the shutdown only after replying to the request.
     */
    private static final int QUIET_POLLS = 3;

    private static final String SCHEDULED = "[ -e /run/systemd/shutdown/scheduled ]";

    private final HostAccess host;
    private final BootState before;
    private final boolean scheduledBefore;
    private final Duration timeout;

    private PossibleReboot(HostAccess host, BootState before, boolean scheduledBefore, Duration timeout) {
        this.host = host;
        this.before = before;
        this.scheduledBefore = scheduledBefore;
        this.timeout = timeout;
    }

    /** Records the host's current boot ID. Must be called before the command runs. */
    public static PossibleReboot on(HostAccess host, Duration timeout) throws Failure, InterruptedException {
        return new PossibleReboot(host, RebootModule.readBootState(host, false), isScheduled(host), timeout);
    }

    private static boolean isScheduled(HostAccess host) throws Failure, InterruptedException {
        return host.run(ScriptFactory.reading(SCHEDULED)).ok();
    }

    /**
     * Waits for a reboot that is in progress or that the command scheduled; returns whether there
     * was one.
     */
    public boolean await() throws Failure, InterruptedException {
        RebootWatch watch = new RebootWatch(host, before, timeout, "deadline");
        int quietPolls = 0;
        while (true) {
            Optional<String> pending;
            try {
                BootState now = RebootModule.readBootState(host, false);
                if (!now.id().equals(before.id())) {
                    break;
                }
                pending = pendingShutdown(now);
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

    private Optional<String> pendingShutdown(BootState now) throws Failure, InterruptedException {
        if (now.system().equals("stopping")) {
            return Optional.of("the host is shutting down");
        }
        return !scheduledBefore && isScheduled(host)
                ? Optional.of("a shutdown is scheduled; `shutdown -c` cancels it")
                : Optional.empty();
    }
}
