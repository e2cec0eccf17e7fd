package dev.rappel.cli.session;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.journal.EventLog;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.Failure;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The successor of a run whose hosts are all left out. It keeps the ledger, in case one of them returns. */
public final class EmptyRun {
    private EmptyRun() {}

    public static Event.RunEnded record(
            StateDirectory state, RunHistory.Entry previous, Ledger ledger, KnownSecrets secrets) throws Failure {
        RunHistory.of(state).requireLatest(previous);
        Instant now = Instant.now();
        Plan earlier = previous.run().plan();
        Plan plan = new Plan(
                PlanCreation.newId(),
                now,
                earlier.request(),
                earlier.files(),
                List.of(),
                earlier.identities(),
                ledger,
                earlier.unrecorded(),
                earlier.pluginGuards(),
                earlier.ansibleCore(),
                earlier.binding(),
                ClientImpact.UNKNOWN);
        Path directory = state.newRun(now, plan.id(), previous.scope());
        previous.markResumedBy(directory);
        try (RunFiles files = RunFiles.in(directory, secrets)) {
            EventLog log = new EventLog(files.journal(), _ -> {});
            log.emit(new Event.RunStarted(
                    now,
                    files.name(),
                    plan,
                    files.journal().file().map(Path::toString).orElse(""),
                    RunExecution.lockHolder(files.name()),
                    ProcessHandle.current().pid()));
            Event.RunEnded ended = new Event.RunEnded(
                    now, files.name(), log.state().hosts(), Optional.empty(), List.of(), Duration.ZERO);
            log.emitDurably(ended);
            return ended;
        }
    }
}
