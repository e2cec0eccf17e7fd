package dev.rappel.engine.run.control;

import dev.rappel.engine.secret.KnownSecrets;
import java.time.Duration;

/**
 * The settings of a run, apart from its plan.
 *
 * @param run the run's name, such as {@code 20261121-101502-7K3}
 * @param holder one line that identifies the holder of the host locks to other runs
 * @param forks how many hosts are processed in parallel
 * @param secrets the values to mask in all output
 * @param reconnect how long to retry a host that becomes unreachable after changes have started
 * @param rollsBack whether a failure is followed by a rollback and by {@code always} tasks
 * @param unapproved whether the plan runs without approval although it has pending work, as a fleet's checks do
 */
public record RunSettings(
        String run,
        String holder,
        int forks,
        TimeSource time,
        Prompter prompt,
        KnownSecrets secrets,
        Duration reconnect,
        boolean rollsBack,
        boolean unapproved,
        Pace pace) {

    public RunSettings(
            String run,
            String holder,
            int forks,
            TimeSource time,
            Prompter prompt,
            KnownSecrets secrets,
            Duration reconnect,
            boolean rollsBack) {
        this(run, holder, forks, time, prompt, secrets, reconnect, rollsBack, false, Pace.NONE);
    }

    /** Creates the settings of a run that rolls back a host that fails. */
    public RunSettings(
            String run,
            String holder,
            int forks,
            TimeSource time,
            Prompter prompt,
            KnownSecrets secrets,
            Duration reconnect) {
        this(run, holder, forks, time, prompt, secrets, reconnect, true);
    }

    /** The default for {@code --forks}. Higher values do not speed up a run. */
    public static final int FORKS = 40;

    /** The default reconnect timeout; long enough for most machines to reboot. */
    public static final Duration RECONNECT = Duration.ofMinutes(5);

    public RunSettings with(Prompter other) {
        return new RunSettings(run, holder, forks, time, other, secrets, reconnect, rollsBack, unapproved, pace);
    }

    public RunSettings withApproval(boolean approved) {
        return new RunSettings(run, holder, forks, time, prompt, secrets, reconnect, rollsBack, !approved, pace);
    }

    public RunSettings with(Pace other) {
        return new RunSettings(run, holder, forks, time, prompt, secrets, reconnect, rollsBack, unapproved, other);
    }
}
