package dev.rappel.engine.report;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.ControlMachineWrite;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the hosts of a run whose changes have all been on the control machine, as those of a backup are. */
public final class LocalWriters {
    private final Map<String, Boolean> onlyLocal = new HashMap<>();

    public static LocalWriters of(List<Event> events) {
        LocalWriters writers = new LocalWriters();
        events.forEach(writers::on);
        return writers;
    }

    void on(Event event) {
        if (event instanceof Event.RunStarted started) {
            // The run that this one resumes may have changed the host.
            started.plan()
                    .resumed()
                    .entries()
                    .forEach(entry -> add(entry.place().host(), entry.acts()));
        } else if (event instanceof Event.ChangeStarted started) {
            add(started.place().host(), started.acts());
        }
    }

    private void add(String host, List<Act> acts) {
        acts.stream()
                .filter(act -> act.kind().changes())
                .forEach(act -> onlyLocal.merge(
                        host, act.effects(ControlMachineWrite.class).findAny().isPresent(), Boolean::logicalAnd));
    }

    boolean contains(String host) {
        return onlyLocal.getOrDefault(host, false);
    }
}
