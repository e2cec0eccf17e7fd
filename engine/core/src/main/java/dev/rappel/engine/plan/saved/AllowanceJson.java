package dev.rappel.engine.plan.saved;

import static dev.rappel.engine.json.StoredField.field;
import static dev.rappel.engine.json.StoredField.inline;
import static dev.rappel.engine.json.StoredField.omitEmpty;

import dev.rappel.engine.json.Codec;
import dev.rappel.engine.json.Schema;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Allowance;
import dev.rappel.engine.plan.allowance.Cause;
import dev.rappel.engine.plan.allowance.Permit;
import dev.rappel.engine.plan.allowance.PermitScope;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BinaryOperator;

/** Stores an allowance as a JSON array of permits. Acts that the plan has as an outcome are not repeated. */
final class AllowanceJson {
    private AllowanceJson() {}

    static void declareIn(Schema schema) {
        schema.variant("acts", PermitScope.Acts.class, omitEmpty("acts"));
        schema.variant("subjects", PermitScope.Subjects.class, "operations", omitEmpty("subjects"));
        schema.variant("any_subject", PermitScope.AnySubject.class, "operations", omitEmpty("except"));
        schema.variant("removals", PermitScope.Removals.class, omitEmpty("names"));
        schema.variant("role", PermitScope.Role.class);
        schema.variant("anything", PermitScope.Anything.class);
        schema.tagged(PermitScope.class, "scope");
        schema.define(Cause.class, Codec.ofEnum(Cause.class).orDefault(Cause.NONE));
        Codec<Permit> permit = schema.record(
                Permit.class,
                inline("scope"),
                field("after").of("cause"),
                field("turn").of("iteration"));
        schema.define(Allowance.class, permit.list().map(Allowance::new, Allowance::permits));
    }

    static TaskPlan.HostPlan omitPlannedActs(TaskPlan.HostPlan host) {
        return replaceActs(host, (permitted, planned) -> permitted.equals(planned) ? List.of() : permitted);
    }

    static TaskPlan.HostPlan restorePlannedActs(TaskPlan.HostPlan host) {
        return replaceActs(host, (stored, planned) -> stored.isEmpty() ? planned : stored);
    }

    private static TaskPlan.HostPlan replaceActs(TaskPlan.HostPlan host, BinaryOperator<List<Act>> replacement) {
        List<Permit> permits = new ArrayList<>();
        for (Permit permit : host.allowance().permits()) {
            PermitScope scope = permit.scope();
            if (scope instanceof PermitScope.Acts(var acts)) {
                scope = new PermitScope.Acts(
                        replacement.apply(acts, plannedActs(host.iterations(), permit.iteration())));
            }
            permits.add(new Permit(scope, permit.cause(), permit.iteration()));
        }
        return host.withAllowance(new Allowance(permits));
    }

    private static List<Act> plannedActs(List<PlannedOutcome> outcomes, OptionalInt iteration) {
        int index = iteration.orElse(-1);
        return index >= 0 && index < outcomes.size() && outcomes.get(index) instanceof PlannedOutcome.Acts planned
                ? planned.acts()
                : List.of();
    }
}
