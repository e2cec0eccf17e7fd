package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.Event.TaskEnd;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.ledger.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names a host's status for the summary, {@code status} and the report, which distinguish more than the journal does. */
public final class HostLabels {
    /** The hosts that have begun to change, or have failed, in a play that they have not finished. */
    private final Set<String> changing = new HashSet<>();

    /** The hosts on which this run has begun to revert a change. */
    private final Set<String> reverting = new HashSet<>();

    /** The hosts for which this run has begun a hook. */
    private final Set<String> ranHooks = new HashSet<>();

    private final Set<String> betweenHooks = new HashSet<>();

    /** The hosts that have been changed on behalf of another. */
    private final Set<String> delegates = new HashSet<>();

    /** How the only task of an {@code exec} has ended on each host. */
    private final Map<String, TaskEnd> adHocEnds = new HashMap<>();

    private boolean isAdHoc;

    public static HostLabels of(List<Event> events) {
        HostLabels labels = new HostLabels();
        events.forEach(labels::on);
        return labels;
    }

    void on(Event event) {
        switch (event) {
            case Event.RunStarted started -> {
                isAdHoc = started.plan().request().task().isPresent();
                carryOver(started.plan().resumed());
            }
            case Event.HooksProgressed hooks
            when hooks.stage() == OpenHooks.Stage.CLOSED -> betweenHooks.remove(hooks.host());
            case Event.HooksProgressed hooks -> {
                ranHooks.add(hooks.host());
                betweenHooks.add(hooks.host());
            }
            case Event.ChangeStarted started -> {
                changing.add(started.place().host());
                addDelegate(started.place(), started.on());
            }
            case Event.UndoStarted started -> changing.add(started.host());
            case Event.TaskFailed failed -> changing.add(failed.place().host());
            case Event.HostDone done -> changing.remove(done.host());
            case Event.TaskEnded ended
            when isAdHoc -> adHocEnds.put(ended.place().host(), ended.end());
            case Event.UndoStepStarted step -> {
                reverting.add(step.place().host());
                // A rollback that is cut short does leave the host partly changed.
                adHocEnds.remove(step.place().host());
            }
            default -> {}
        }
    }

    private void carryOver(Ledger resumed) {
        resumed.openHooks().forEach(open -> betweenHooks.add(open.host()));
        for (Entry entry : resumed.entries()) {
            if (entry.isOpen() || resumed.isUndo()) {
                changing.add(entry.place().host());
            }
            addDelegate(entry.place(), entry.on());
        }
    }

    private void addDelegate(Place place, String on) {
        if (!on.equals(place.host())) {
            delegates.add(on);
        }
    }

    /** Names a host that has no status, but whose service was observed, such as one that an earlier attempt has undone. */
    String labelOfOther(String host) {
        return delegates.contains(host) ? "delegate" : "not in this run";
    }

    /** @param isUndo whether the run is an {@code undo} */
    String label(HostSummary host, boolean isUndo) {
        if (isWaiting(host)) {
            return "waiting";
        }
        String dueHook = betweenHooks.contains(host.host()) ? ", between its hooks" : "";
        return switch (standing(host)) {
            case DONE -> "done";
            case UNTOUCHED -> ranHooks.contains(host.host()) ? "only hooks ran" : "untouched";
            case PARTLY -> hasFailed(host) ? "failed" : "started, not finished";
            case PUT_BACK -> reverted(isUndo) + dueHook;
            case PARTLY_PUT_BACK -> reverted(isUndo) + " in part" + dueHook;
            case STUCK -> "NEEDS ATTENTION";
            case UNREACHABLE -> "unreachable";
            case LEFT_OUT -> "left out";
        };
    }

    static String reverted(boolean isUndo) {
        return isUndo ? "undone" : "rolled back";
    }

    /** Whether a host waits for its turn: it has finished earlier plays, and is unchanged in this one. */
    boolean isWaiting(HostSummary host) {
        return standing(host) == HostStatus.PARTLY
                && !changing.contains(host.host())
                && !betweenHooks.contains(host.host());
    }

    /** Whether this run has reverted anything on a host. A resumed undo also visits those that are already undone. */
    boolean hasReverted(HostSummary host) {
        return host.standing().isRolledBack() && reverting.contains(host.host());
    }

    /** Whether the task of an {@code exec} has ended with a failure, and nothing was rolled back. */
    boolean hasFailed(HostSummary host) {
        return host.standing() == HostStatus.PARTLY && adHocEnds.get(host.host()) == TaskEnd.FAILED;
    }

    /**
     * Returns the status to show. When a batch fails, the run records its hosts as partly changed, because they have not
     * finished the play. An {@code exec} has no later task, so it is done where its task has succeeded.
     */
    HostStatus standing(HostSummary host) {
        boolean succeeded = adHocEnds.containsKey(host.host()) && !hasFailed(host);
        return host.standing() == HostStatus.PARTLY && succeeded ? HostStatus.DONE : host.standing();
    }
}
