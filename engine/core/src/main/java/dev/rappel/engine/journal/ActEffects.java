package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Gives the acts in a journal's events their effects back, which are stored only once, with the change. */
final class ActEffects {
    private final Map<Place, List<Act>> changes = new HashMap<>();

    private ActEffects() {}

    static List<Event> restore(List<Event> events) {
        ActEffects effects = new ActEffects();
        List<Event> restored = new ArrayList<>();
        for (Event event : events) {
            restored.add(effects.next(event));
        }
        return restored;
    }

    private Event next(Event event) {
        if (event instanceof Event.ChangeStarted change) {
            changes.put(change.place(), change.acts());
        } else if (event instanceof Event.ActStarted e && !e.remedy()) {
            Act act = complete(e.act(), e.place(), e.number());
            return new Event.ActStarted(e.at(), e.place(), e.number(), act, false, e.exclusive(), e.interruptions());
        } else if (event instanceof Event.ActEnded e && !e.remedy()) {
            Act act = complete(e.act(), e.place(), e.number());
            return new Event.ActEnded(e.at(), e.place(), e.number(), act, false, e.took(), e.receipt(), e.outcome());
        }
        return event;
    }

    private Act complete(Act brief, Place place, int number) {
        List<Act> acts = changes.getOrDefault(place, List.of());
        return number < acts.size() && acts.get(number).subject().equals(brief.subject())
                ? brief.withEffects(acts.get(number).effects())
                : brief;
    }
}
