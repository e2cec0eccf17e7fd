package dev.rappel.engine.journal;

import dev.rappel.engine.event.EndState;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.resolve.Outlines;
import dev.rappel.engine.plan.saved.ActMigration;
import dev.rappel.engine.secret.KnownSecrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the lines of a journal in an earlier format into today's events.
 *
 * <ul>
 *   <li>Format 4 gained fields from release to release, so its steps go by the field that is missing.
 *   <li>Format 3 lacks the hosts' states and the blocks whose {@code always} is due. So does a run that is killed early.
 *   <li>Format 2 does not identify calls or ledger entries; see {@link InferredEvents}.
 *   <li>Format 1 has other lines altogether; see {@link FirstJournalFormat}.
 * </ul>
 */
final class JournalMigration {

    private static final int FIRST_WITH_LEDGER = 3;

    private JournalMigration() {}

    static List<Event> events(int format, List<JsonNode> lines, Path file) {
        for (JsonNode line : lines) {
            ActMigration.upgrade(line);
            line.findValues("acts").forEach(JournalMigration::markRestore);
            line.path("plan").path("ledger").findValues("call").forEach(JournalMigration::markUnidentified);
        }
        List<Event> events = format == 1 ? FirstJournalFormat.events(lines, file) : JournalReader.parse(lines);
        return withEndState(format < FIRST_WITH_LEDGER ? InferredEvents.addedTo(events) : events);
    }

    /** A restore showed only as an outage with a change. A run that had only stopped the member had replaced nothing. */
    private static void markRestore(JsonNode acts) {
        boolean hasOutage = false;
        boolean hasChange = false;
        for (JsonNode act : acts) {
            hasOutage |= act.path("outage").booleanValue(false);
            hasChange |= act.path("kind").asString("").equals("change");
            if (hasOutage && hasChange) {
                ((ObjectNode) act).put("replaces_service", true);
                return;
            }
        }
    }

    /** A call that was carried over from a journal before format 3 was recognized by its missing item. */
    private static void markUnidentified(JsonNode stored) {
        if (stored instanceof ObjectNode call && call.has("on") && !call.has("item")) {
            call.set("machine", call.get("on"));
            call.putArray("traits").add("unchecked_undo").add("unknown_effects");
        }
    }

    /** Without an end state, a host that failed halfway would count as unchanged. */
    private static List<Event> withEndState(List<Event> events) {
        if (events.isEmpty()
                || !(events.getLast() instanceof Event.RunEnded end)
                || !end.state().equals(EndState.NONE)) {
            return events;
        }
        RunState state = RunState.after(events);
        if (state.hosts(Event.HostStatus.PARTLY).isEmpty()) {
            return events;
        }
        List<Event> completed = new ArrayList<>(events);
        completed.set(
                events.size() - 1,
                new Event.RunEnded(
                        end.at(),
                        end.run(),
                        end.hosts(),
                        end.failure(),
                        end.next(),
                        end.took(),
                        state.endState(List.of())));
        return completed;
    }

    /**
     * The second step for a journal before format 3, which needs the digest key: adds the outline, and restores the
     * host names that were masked because a secret occurred in them. The plan has them unmasked.
     */
    static Ledger withOutline(Ledger ledger, Plan plan, KnownSecrets secrets) {
        Map<String, List<String>> byMask = plan.plays().stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(task -> task.hostPlans().stream())
                .map(TaskPlan.HostPlan::host)
                .distinct()
                .collect(Collectors.groupingBy(secrets.withoutPublicNames()::mask));
        UnaryOperator<String> restore = stored -> {
            List<String> candidates = byMask.getOrDefault(stored, List.of());
            return candidates.size() == 1 ? candidates.getFirst() : stored;
        };
        List<Entry> entries = ledger.entries().stream()
                .map(entry -> {
                    Place at = entry.place();
                    Invocation call = entry.invocation();
                    return entry.at(new Place(
                                    at.play(), at.task(), at.iteration(), restore.apply(at.host()), at.title()))
                            .with(Invocation.unidentified(call.arguments(), restore.apply(call.on()), call.user()));
                })
                .toList();
        return new Ledger(
                ledger.origin(),
                Outlines.of(plan, secrets.key()),
                entries,
                ledger.outcomes(),
                ledger.phases(),
                ledger.batches(),
                ledger.failures());
    }
}
