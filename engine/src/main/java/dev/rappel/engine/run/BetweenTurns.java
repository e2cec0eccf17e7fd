package dev.rappel.engine.run;

import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import java.time.Duration;
import java.util.List;

/** What happens between two batches of a roll, in this order: the {@code after} hook, the soak, a pause, a question. */
record BetweenTurns(
        RunLog log,
        RunControl control,
        RunPlaybook playbook,
        RunHosts hosts,
        TurnHooks hooks,
        Pacer pacer,
        WavePace waves) {

    /**
     * @param further whether another batch has preceded this one
     * @throws InterruptedException if the run ends here
     */
    void begin(int play, List<String> batch, boolean further) throws InterruptedException {
        Strategy strategy = playbook.play(play).strategy();
        if (!strategy.rolls()) {
            return;
        }
        List<String> changing = pacer.withTurn(play, batch);
        pacer.begin(play, changing, true);
        boolean finished = playbook.plan().resumed().isResumed() && changing.isEmpty();
        if (further
                && strategy.confirm()
                && !finished
                && !control.settings().pace().confirm()) {
            pacer.confirmBatch(play, batch);
        }
    }

    /** Follows a batch that has succeeded. Returns the hosts that have failed since. */
    List<HostFailure> end(int play, List<String> partition, List<String> batch) throws InterruptedException {
        Strategy strategy = playbook.play(play).strategy();
        List<HostFailure> failures = hooks.afterTurn(play, batch);
        if (!failures.isEmpty() || !strategy.rolls()) {
            return failures;
        }
        pacer.end(play, batch);
        Pace pace = control.settings().pace();
        Duration soak = pace.soak().orElse(strategy.soak());
        // An unchanged batch has no soak time, so that a repeated run quickly gets to where the last one stopped.
        boolean due = soak.isPositive()
                && (batch.stream().anyMatch(host -> log.ledger().hasChanged(host, play))
                        || new ResumedPlay(log, playbook, play).wasSoaking(partition, batch))
                && !(pace.soak().isPresent() && waves.hasSoaked(play, batch));
        return due ? HostFailure.of(new SoakTime(log, control, hosts, play).watch(batch, soak)) : List.of();
    }
}
