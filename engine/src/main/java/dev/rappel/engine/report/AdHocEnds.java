package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.Event.HostStatus;
import dev.rappel.engine.event.Event.HostSummary;
import dev.rappel.engine.event.Event.TaskEnd;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the hosts on which the task of an {@code exec} has run to its end. When a batch fails, the run records its hosts
 * as partly changed, because they have not finished the play. An {@code exec} has no later task to finish.
 */
public final class AdHocEnds {
    private final Map<String, TaskEnd> ends = new HashMap<>();
    private boolean adHoc;

    public static AdHocEnds of(List<Event> events) {
        AdHocEnds ends = new AdHocEnds();
        events.forEach(ends::on);
        return ends;
    }

    void on(Event event) {
        switch (event) {
            case Event.RunStarted started ->
                adHoc = started.plan().request().task().isPresent();
            case Event.TaskEnded ended when adHoc -> ends.put(ended.place().host(), ended.end());
            // A rollback that is cut short does leave the host partly changed.
            case Event.UndoStepStarted step -> ends.remove(step.place().host());
            default -> {}
        }
    }

    /** Whether the task has ended with a failure, and nothing was rolled back. */
    boolean hasFailed(HostSummary host) {
        return host.standing() == HostStatus.PARTLY && ends.get(host.host()) == TaskEnd.FAILED;
    }

    /** Returns the status to show, which is done if the task has failed only on other hosts. */
    HostStatus standing(HostSummary host) {
        boolean succeeded = ends.containsKey(host.host()) && !hasFailed(host);
        return host.standing() == HostStatus.PARTLY && succeeded ? HostStatus.DONE : host.standing();
    }
}
