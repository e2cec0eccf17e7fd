package dev.rappel.engine.event;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Invocation;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.text.KnownSecrets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Restores the host names that journals of formats 1 and 2 masked because a secret occurred in them. */
final class LegacyHostNames {
    private LegacyHostNames() {}

    /** @param plan its tasks list their hosts unmasked */
    static Ledger restore(Ledger ledger, Plan plan, KnownSecrets secrets) {
        Map<String, List<String>> byMask = plan.plays().stream()
                .flatMap(play -> play.tasks().stream())
                .flatMap(task -> task.hostPlans().stream())
                .map(TaskPlan.HostPlan::host)
                .distinct()
                .collect(Collectors.groupingBy(secrets.withoutPublicNames()::mask));
        UnaryOperator<String> restore =
                stored -> byMask.getOrDefault(stored, List.of()).size() == 1
                        ? byMask.getOrDefault(stored, List.of()).getFirst()
                        : stored;
        List<Entry> entries = ledger.entries().stream()
                .map(entry -> {
                    Place at = entry.place();
                    Invocation call = entry.invocation();
                    return entry.at(new Place(
                                    at.play(), at.task(), at.iteration(), restore.apply(at.host()), at.title()))
                            .with(Invocation.legacy(call.arguments(), restore.apply(call.on()), call.user()));
                })
                .toList();
        return new Ledger(
                ledger.origin(),
                ledger.outline(),
                entries,
                ledger.outcomes(),
                ledger.phases(),
                ledger.batches(),
                ledger.failures(),
                ledger.undoing(),
                ledger.lookups());
    }
}
