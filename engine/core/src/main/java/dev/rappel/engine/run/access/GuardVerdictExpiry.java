package dev.rappel.engine.run.access;

import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits how long a guard's verdict stays valid. The control machine may be suspended between the verdict and the
 * act, and cannot detect the delay in time. The target host therefore rejects a late act itself, by comparing its
 * uptime with a reading taken before the guard check. The time that the guards' queries have spent on the hosts does
 * not count ({@link HostAccess#extendVerdict}); every other delay since that reading does.
 *
 * <p>{@code /proc/uptime} includes time spent in suspend and cannot be set (proc(5)). A container's own uptime works
 * too, as both readings come from the same source.
 */
public final class GuardVerdictExpiry {
    /** How long the first verdict is valid. The period doubles with each check, to allow for slow clusters. */
    private static final int BASE_VALIDITY_SECONDS = 3;

    /** May be prefetched, because an older reading only makes a verdict expire sooner. */
    public static final Script UPTIME =
            Script.of(Hosts.UPTIME_SCRIPT, Duration.ofSeconds(30)).withImpact(Script.Impact.NONE);

    /**
     * The exit status that, together with {@link #EXPIRED_MESSAGE} on stderr, identifies an expired verdict.
     */
    public static final int STATUS = 76;

    public static final String EXPIRED_MESSAGE = "rappel: the answer of the guard is too old";

    private static final String REJECT = "echo '" + EXPIRED_MESSAGE + "' >&2; exit " + STATUS;

    /** Shell code that is prepended to the disruptive script and exits if the verdict has expired. */
    public static final String CHECK = """
        read -r rappel_up rappel_rest < /proc/uptime
        rappel_up=$((${rappel_up%%.*} - rappel_asked))
        if [ "$rappel_up" -lt 0 ] || [ "$rappel_up" -gt "$rappel_good" ]; then REJECT; fi
        unset rappel_up rappel_rest rappel_asked rappel_good
        """.replace("REJECT", REJECT);

    private final String uptimeAtCheck;
    private final int validitySeconds;
    private final LongSupplier extensionMillis;
    private final Optional<Step> interrupts;
    private boolean checked;
    private boolean expired;

    private GuardVerdictExpiry(
            String uptimeAtCheck, int validitySeconds, LongSupplier extensionMillis, Optional<Step> interrupts) {
        this.uptimeAtCheck = uptimeAtCheck;
        this.validitySeconds = validitySeconds;
        this.extensionMillis = extensionMillis;
        this.interrupts = interrupts;
    }

    /**
     * Reads the host's uptime; call this right before the guard check.
     *
     * @param attempt the attempt number, starting at 1
     * @param steps the steps that the verdict will cover
     */
    public static GuardVerdictExpiry from(TaskHostAccess host, int attempt, List<Step> steps)
            throws Failure, InterruptedException {
        ScriptResult reply = host.run(UPTIME);
        AtomicLong extensions = host.verdictExtensionMillis();
        long earlier = extensions.get();
        return new GuardVerdictExpiry(
                reply.out().strip(),
                BASE_VALIDITY_SECONDS << (attempt - 1),
                () -> extensions.get() - earlier,
                steps.stream().filter(Step.Run.class::isInstance).findFirst());
    }

    /**
     * Whether the host rejected the act, without running any of it, because the verdict had
     * expired.
     */
    public boolean isExpired() {
        return expired;
    }

    public int validitySeconds() {
        return validitySeconds;
    }

    /** Runs scripts on the host that is to be interrupted. */
    @FunctionalInterface
    public interface Shell {
        /** @param onExpiry for the disruptive script, the shell code that rejects it */
        ScriptResult run(Script script, Optional<String> onExpiry) throws Failure, InterruptedException;
    }

    /** Runs a script. The disruptive script is run only if the verdict is still valid. */
    public ScriptResult run(Shell shell, Script script) throws Failure, InterruptedException {
        if (checked || !interrupts(script)) {
            return shell.run(script, Optional.empty());
        }
        ScriptResult reply = shell.run(withExpiryCheck(script), Optional.of(REJECT));
        if (reply.status() == STATUS && reply.err().strip().equals(EXPIRED_MESSAGE)) {
            expired = true;
            throw Failure.of(Failure.Kind.REFUSED, "the guard check has expired");
        }
        checked = true;
        return reply;
    }

    private boolean interrupts(Script script) {
        return interrupts
                .map(step -> step.equals(new Step.Run(script)))
                .orElse(script.impact() instanceof Script.Impact.Any);
    }

    private Script withExpiryCheck(Script script) throws Failure {
        if (!uptimeAtCheck.matches("[0-9]{1,12}")) {
            throw Failure.of(Failure.Kind.FAILED, "cannot read the host's uptime")
                    .help("mount /proc on the host: Rappel needs it to measure the age of a guard check");
        }
        SequencedMap<String, Value> environment = new LinkedHashMap<>(script.environment());
        environment.put("rappel_asked", new Value.Text(uptimeAtCheck));
        environment.put("rappel_good", new Value.Int(validitySeconds + extensionMillis.getAsLong() / 1000));
        return script.wrapped(CHECK + script.text(), environment);
    }
}
