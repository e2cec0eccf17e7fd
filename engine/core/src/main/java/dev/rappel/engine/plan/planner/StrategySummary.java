package dev.rappel.engine.plan.planner;

import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Strategy;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.engine.value.DurationText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes a play's strategy in one sentence. */
final class StrategySummary {
    private StrategySummary() {}

    static String sentence(Play play) {
        Strategy strategy = play.strategy();
        if (!strategy.rolls()) {
            return PlayPlan.ALL_AT_ONCE + PlayPlan.ON_FAILURE;
        }
        List<String> parts = new ArrayList<>();
        parts.add(size(strategy));
        if (strategy.keepsOrder()) {
            parts.add("in the play's `order`");
        }
        strategy.order()
                .ifPresent(o -> parts.add(
                        o.text().matches("\\w+\\.answers") ? "members that are down first" : "ordered by " + o.text()));
        strategy.last()
                .ifPresent(l -> parts.add(
                        l.text().matches("\\w+\\.is_leader") ? "the leader last" : "hosts with " + l.text() + " last"));
        strategy.partition()
                .ifPresent(p -> parts.add("each "
                        + p
                        + " separately, "
                        + (strategy.parallel() == 1
                                ? "one at a time"
                                : "up to " + strategy.parallel() + " at a time")));
        if (!strategy.soak().isZero()) {
            parts.add("wait " + DurationText.print(strategy.soak()) + " after each batch");
        }
        if (!strategy.guard().isEmpty()) {
            parts.add(QuantityText.count(strategy.guard().size(), "check") + " right before each interruption");
        }
        if (play.hasHooks()) {
            parts.add("hooks around each interruption");
        }
        if (strategy.confirm()) {
            parts.add("confirm each batch after the first");
        }
        return String.join(", ", parts) + PlayPlan.ON_FAILURE;
    }

    private static String size(Strategy strategy) {
        List<Strategy.Batch> serial = strategy.serial();
        if (serial.size() == 1 && serial.getFirst() instanceof Strategy.Batch.Count(int hosts)) {
            return hosts == 1 ? "one host at a time" : hosts + " hosts at a time";
        }
        return "batches of "
                + serial.stream()
                        .map(b -> switch (b) {
                            case Strategy.Batch.Count(int hosts) -> Integer.toString(hosts);
                            case Strategy.Batch.Percent(int percent) -> percent + " %";
                        })
                        .collect(Collectors.joining(", then "));
    }
}
