package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventLog;
import dev.rappel.engine.event.RunState;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Hosts;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.LearnedValues;
import dev.rappel.engine.plan.StrategyHostSorter;
import dev.rappel.engine.text.Failure;
import java.time.Instant;

/** The state and services shared across one run. */
record RunContext(
        RunSettings settings,
        Inventory inventory,
        CallResolver calls,
        Hosts hosts,
        LearnedValues values,
        StrategyHostSorter order,
        Parallel parallel,
        EventLog log,
        StopRequest stop,
        BackgroundTasks background,
        SharedPrompts prompts,
        DisruptionMutex disruptionLocks,
        DelegatedTaskLocks targetLocks,
        HostAliases machines,
        StartedChanges changes,
        ApprovalState approval,
        ReportedOutcomes outcomes) {

    TimeSource time() {
        return settings.time();
    }

    Instant now() {
        return time().now();
    }

    Host host(String name) {
        return inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
    }

    /** Returns the current state of the run. */
    RunState state() {
        return log.state();
    }

    void emit(Event event) {
        log.emit(event);
    }

    /** Emits an event and returns once it is on disk. */
    void emitDurably(Event event) throws Failure {
        log.emitDurably(event);
    }

    /** Reports that a change stays in place although the other changes on its host are rolled back. */
    void reportKept(StartedChange change, String why) {
        String text = why + " and is kept: " + change.line();
        emit(new Event.Message(now(), change.place(), settings.secrets().mask(text), 0));
    }
}
