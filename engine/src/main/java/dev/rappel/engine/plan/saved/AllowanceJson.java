package dev.rappel.engine.plan.saved;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.ValueJson;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serializes an allowance as a JSON array of permits. Acts that the plan has as an outcome are not repeated. */
record AllowanceJson(ActJson acts, ValueJson texts) {
    /** @param outcomes the outcomes that are saved next to the allowance */
    ArrayNode write(Allowance allowance, List<PlannedOutcome> outcomes) {
        ArrayNode permits = JsonNodeFactory.instance.arrayNode();
        for (Permit permit : allowance.permits()) {
            ObjectNode node = permits.addObject();
            write(permit.scope(), plannedActs(outcomes, permit.iteration()), node);
            if (permit.cause() != Cause.NONE) {
                node.put("after", name(permit.cause()));
            }
            permit.iteration().ifPresent(iteration -> node.put("turn", iteration));
        }
        return permits;
    }

    private void write(PermitScope scope, List<Act> planned, ObjectNode node) {
        switch (scope) {
            case PermitScope.Acts(var permitted) -> {
                node.put("scope", "acts");
                if (!permitted.equals(planned)) {
                    permitted.forEach(act -> node.withArrayProperty("acts").add(acts.write(act)));
                }
            }
            case PermitScope.Subjects(var operations, var subjects) -> {
                write(node.put("scope", "subjects"), operations);
                write(node, "subjects", subjects.stream().sorted().toList());
            }
            case PermitScope.AnySubject(var operations, var except) -> {
                write(node.put("scope", "any_subject"), operations);
                write(node, "except", except.stream().sorted().toList());
            }
            case PermitScope.Removals(var names) -> write(node.put("scope", "removals"), "names", names);
            case PermitScope.Role() -> node.put("scope", "role");
            case PermitScope.Anything() -> node.put("scope", "anything");
        }
    }

    private static void write(ObjectNode node, Set<Operation> operations) {
        operations.stream().sorted().map(AllowanceJson::name).forEach(node.putArray("operations")::add);
    }

    private void write(ObjectNode node, String field, Collection<String> strings) {
        strings.forEach(string -> node.withArrayProperty(field).add(texts.text(string)));
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** @throws IllegalArgumentException if the node is not a valid allowance */
    static Allowance read(JsonNode permits, List<PlannedOutcome> outcomes) {
        return new Allowance(
                permits.valueStream().map(node -> readPermit(node, outcomes)).toList());
    }

    private static Permit readPermit(JsonNode node, List<PlannedOutcome> outcomes) {
        OptionalInt iteration =
                node.has("turn") ? OptionalInt.of(node.get("turn").asInt()) : OptionalInt.empty();
        PermitScope scope = switch (node.path("scope").asText()) {
            case "acts" ->
                new PermitScope.Acts(
                        node.has("acts")
                                ? node.get("acts")
                                        .valueStream()
                                        .map(ActJson::act)
                                        .toList()
                                : plannedActs(outcomes, iteration));
            case "subjects" ->
                new PermitScope.Subjects(
                        operations(node), strings(node, "subjects").collect(Collectors.toSet()));
            case "any_subject" ->
                new PermitScope.AnySubject(
                        operations(node), strings(node, "except").collect(Collectors.toSet()));
            case "removals" -> new PermitScope.Removals(strings(node, "names").toList());
            case "role" -> new PermitScope.Role();
            case "anything" -> new PermitScope.Anything();
            case String other -> throw new IllegalArgumentException("unknown scope of an allowance: " + other);
        };
        return new Permit(scope, Cause.valueOf(node.path("after").asText("none").toUpperCase(Locale.ROOT)), iteration);
    }

    private static Set<Operation> operations(JsonNode node) {
        return strings(node, "operations")
                .map(name -> Operation.valueOf(name.toUpperCase(Locale.ROOT)))
                .collect(Collectors.toSet());
    }

    private static Stream<String> strings(JsonNode node, String field) {
        return node.path(field).valueStream().map(JsonNode::asText);
    }

    private static List<Act> plannedActs(List<PlannedOutcome> outcomes, OptionalInt iteration) {
        int index = iteration.orElse(-1);
        return index >= 0 && index < outcomes.size() && outcomes.get(index) instanceof PlannedOutcome.Acts planned
                ? planned.acts()
                : List.of();
    }
}
