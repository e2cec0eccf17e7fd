package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventLog;
import dev.rappel.engine.event.LedgerFold;
import dev.rappel.engine.event.RunState;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.plan.resolve.WriteScope;
import dev.rappel.engine.text.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;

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
        ConcurrentMap<Object, Object> moduleObjects,
        SharedPrompts prompts,
        DisruptionMutex disruptionLocks,
        ClusterReservations reservations,
        DelegatedTaskLocks targetLocks,
        HostAliases machines,
        ChangeHandles handles,
        SurveyedMembers surveys,
        UnreachableHosts unreachable,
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

    /** Returns the record of what this run and the runs before it have done. */
    LedgerFold ledger() {
        return log.ledger();
    }

    /** Returns this run's changes in effect on a host's machine, oldest first. The plan has observed those of earlier runs. */
    List<Entry> ownChangesOn(String host) {
        return ledger().onMachine(machines.of(host)).stream()
                .filter(ledger()::isOwn)
                .toList();
    }

    void markFailed(Entry change) {
        emit(new Event.ChangeFailed(now(), change.id(), false));
    }

    void emit(Event event) {
        log.emit(event);
    }

    /** Emits an event and returns once it is on disk. A run that changes no host goes on if that fails. */
    void emitDurably(Event event) throws Failure {
        if (approval.scope() == WriteScope.HOSTS) {
            log.emitDurably(event);
        } else {
            Optional<Failure> _ = log.tryEmitDurably(event);
        }
    }

    /** Reports that a change stays in place although the other changes on its host are rolled back. */
    void reportKept(Entry change, String why) {
        report(change, why + " and is kept: " + change.line());
    }

    void report(Entry change, String text) {
        emit(new Event.Message(
                now(), Event.TaskPlace.of(change.place()), settings.secrets().mask(text), 0));
    }
}
