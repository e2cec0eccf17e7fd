package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.OpenHooks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the hosts that wait for their turn: they have finished earlier plays, and are unchanged in this one. */
public final class WaitingHosts {
    private final Set<String> changing = new HashSet<>();
    private final Set<String> inHooks = new HashSet<>();

    public static WaitingHosts of(List<Event> events) {
        WaitingHosts hosts = new WaitingHosts();
        events.forEach(hosts::on);
        return hosts;
    }

    void on(Event event) {
        switch (event) {
            case Event.RunStarted started -> {
                started.plan().resumed().openHooks().forEach(hooks -> inHooks.add(hooks.host()));
                started.plan().resumed().entries().stream()
                        .filter(entry ->
                                entry.isOpen() || started.plan().resumed().isUndo())
                        .forEach(entry -> changing.add(entry.place().host()));
            }
            case Event.HooksProgressed hooks
            when hooks.stage() == OpenHooks.Stage.CLOSED -> inHooks.remove(hooks.host());
            case Event.HooksProgressed hooks -> inHooks.add(hooks.host());
            case Event.ChangeStarted started -> changing.add(started.place().host());
            case Event.UndoStarted started -> changing.add(started.host());
            case Event.TaskFailed failed -> changing.add(failed.place().host());
            case Event.HostDone done -> changing.remove(done.host());
            default -> {}
        }
    }

    boolean contains(Event.HostSummary host) {
        return host.standing() == Event.HostStatus.PARTLY
                && !changing.contains(host.host())
                && !inHooks.contains(host.host());
    }
}
