package dev.rappel.engine.plan.saved;

import dev.rappel.engine.json.Codec;
import dev.rappel.engine.plan.AllowancePlanner;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanDirectory;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import dev.rappel.engine.text.LocalPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Upgrades a plan of format 1. That format gained fields from release to release, so each step here goes by the field
 * that is missing.
 */
public final class PlanMigration {
    /** Approves removals without naming them.  */
    static final Permit ANY_REMOVAL =
            new Permit(new PermitScope.AnySubject(Set.of(Operation.REMOVE), Set.of()), Cause.SIDE_EFFECT);

    private PlanMigration() {}

    static Plan read(JsonNode stored, Codec<Plan> current) {
        ObjectNode tree = (ObjectNode) stored.deepCopy();
        ActMigration.upgrade(tree);
        ArrayNode unrecorded = tree.putArray("unrecorded");
        if (!tree.has("identities")) {
            unrecorded.add("act_details");
        }
        if (!tree.path("all_files").booleanValue(false)) {
            unrecorded.add("indirect_files");
        }
        Plan plan = current.read(tree);
        if (!tree.has("directory")) {
            Optional<Path> directory = inferDirectory(plan);
            if (directory.isPresent()) {
                plan = current.read(tree.put("directory", directory.get().toString()));
            }
        }
        if (!hasAllowances(tree)) {
            plan = plan.with(withAllowances(plan.plays()), plan.clientImpact());
        }
        return plan.resuming(ResumeStateJson.read(tree.path("resumed"), plan.plays()));
    }

    private static boolean hasAllowances(JsonNode plan) {
        return plan.path("plays")
                .valueStream()
                .flatMap(play -> play.path("tasks").valueStream())
                .allMatch(task -> task.has("allowance"));
    }

    /**
     * Derives the allowances of a plan that was saved without them. The versions that saved such plans approved any
     * removal after a side effect, without naming it.
     */
    public static List<PlayPlan> withAllowances(List<PlayPlan> plays) {
        AllowancePlanner planner = new AllowancePlanner(UnaryOperator.identity());
        List<PlayPlan> derived = new ArrayList<>();
        for (PlayPlan play : plays) {
            PlayPlan planned = planner.plan(
                    play,
                    Collections.nCopies(
                            play.tasks().size(), new AllowancePlanner.TaskTraits(false, false, false, Map.of())));
            derived.add(planned.withTasks(planned.tasks().stream()
                    .map(task -> task.withAllowance(task.allowance().plus(new Allowance(List.of(ANY_REMOVAL)))))
                    .toList()));
        }
        return derived;
    }

    /** Such a plan has only the absolute paths of its files. Its directory is one from which its inputs lead to them. */
    private static Optional<Path> inferDirectory(Plan plan) {
        List<Path> inputs = PlanDirectory.relativeInputs(plan);
        Set<Path> known = plan.directFiles().stream()
                .flatMap(file -> Stream.iterate(Path.of(file), Objects::nonNull, Path::getParent))
                .collect(Collectors.toSet());
        Stream<Path> ancestors = known.stream()
                .filter(path -> !Files.isRegularFile(path))
                .sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()));
        return Stream.concat(Stream.of(LocalPaths.directory()), ancestors)
                .filter(directory -> !inputs.isEmpty()
                        && inputs.stream()
                                .allMatch(input ->
                                        known.contains(directory.resolve(input).normalize())))
                .findFirst();
    }
}
