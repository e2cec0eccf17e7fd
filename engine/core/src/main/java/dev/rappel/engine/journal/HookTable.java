package dev.rappel.engine.journal;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.OpenHooks;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.Turn;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link OpenHooks} of a {@link LedgerFold}, which synchronizes the access. */
final class HookTable {
    private final Map<Turn, OpenHooks> open = new LinkedHashMap<>();

    void put(OpenHooks hooks) {
        open.put(new Turn(hooks.play(), hooks.host()), hooks);
    }

    void apply(Event.HooksProgressed event, PlayPlan play) {
        if (event.stage() == OpenHooks.Stage.CLOSED) {
            open.remove(new Turn(event.play(), event.host()));
            return;
        }
        List<String> titles = play.tasks().stream()
                .filter(TaskPlan::isInAfterHook)
                .map(TaskPlan::title)
                .toList();
        put(new OpenHooks(event.host(), event.play(), event.stage(), titles));
    }

    Optional<OpenHooks> find(int play, String host) {
        return Optional.ofNullable(open.get(new Turn(play, host)));
    }

    boolean isDueOn(String host) {
        return open.values().stream().anyMatch(hooks -> hooks.isDueOn(host));
    }

    List<OpenHooks> all() {
        return List.copyOf(open.values());
    }
}
