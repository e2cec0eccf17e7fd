package dev.rappel.engine.fleet;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Sha256;
import dev.rappel.engine.plan.ClusterSelection;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.ActSignature;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies what a plan changes, regardless of the names of its cluster and hosts and of which host leads. */
public final class ChangeShape {
    private ChangeShape() {}

    /** Returns a digest that is equal for plans that make the same changes. */
    public static String of(Plan plan) {
        Pattern names = names(plan);
        List<Object> shape = new ArrayList<>();
        for (PlayPlan play : plan.plays()) {
            shape.add(play.allowsOutage());
            // A cluster with a hazard must not hide behind the plan of one without.
            play.notices().hazards().stream()
                    .map(Hazard::name)
                    .distinct()
                    .sorted()
                    .forEach(shape::add);
            play.clusters().forEach(cluster -> shape.add(cluster.warnings().size()));
            for (TaskPlan task : play.tasks()) {
                shape.add(task.hostPlans().stream()
                        .map(host -> host.iterations().stream()
                                .flatMap(ChangeShape::of)
                                .toList())
                        .filter(changes -> !changes.isEmpty())
                        .map(changes -> names.matcher(changes.toString()).replaceAll("NAME"))
                        .sorted()
                        .toList());
            }
        }
        return Sha256.of(shape.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Stream<Object> of(PlannedOutcome outcome) {
        return outcome instanceof PlannedOutcome.Later
                ? Stream.of("later")
                : outcome.changingActs().stream()
                        .filter(act -> !act.followsRole())
                        .map(ActSignature::of);
    }

    private static Pattern names(Plan plan) {
        String any = Stream.of(
                        plan.plays().stream().flatMap(play -> play.hosts().stream()),
                        plan.request().cluster().map(ClusterSelection::name).stream(),
                        plan.identities().stream().map(host -> host.identity().id()))
                .flatMap(stream -> stream)
                // A name without letters could also be a value, such as a part of a version.
                .filter(name -> name.chars().anyMatch(Character::isLetter) || name.length() > 6)
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile(any.isEmpty() ? "(?!)" : "(?<!\\p{Alnum})(" + any + ")(?!\\p{Alnum})");
    }
}
