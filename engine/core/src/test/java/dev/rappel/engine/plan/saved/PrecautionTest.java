package dev.rappel.engine.plan.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Approval;
import dev.rappel.engine.module.ClientForecast;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.ClientImpact;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanBinding;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.TaskPlan;
import dev.rappel.engine.plan.allowance.Evidence;
import dev.rappel.engine.secret.KnownSecrets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A precaution or a forecast makes no saved plan stale, and a plan from before precautions runs without them. */
final class PrecautionTest {
    private static final Act ENABLE = Act.quiet(Act.Kind.CHANGE, "downgrade", "off → enabled");
    private static final Act PRECAUTION =
            Act.quiet(Act.Kind.CHANGE, "raft snapshots", "forced").withEffects(List.of(Approval.PRECAUTION));
    private static final ClientImpact IMPACT = new ClientImpact(
            true,
            List.of(new ClientForecast("etcd", Optional.of("too long"), List.of("a line"), ModuleCall.nothing())));

    private final KnownSecrets secrets = new KnownSecrets();

    private Plan plan(ClientImpact impact, Act... acts) {
        PlannedOutcome outcome = new PlannedOutcome.Acts(List.of(acts), Optional.empty(), new TreeSet<>());
        TaskPlan task = new TaskPlan(
                0, "Enable", "etcd.downgrade", "p.yml:3", List.of(new TaskPlan.HostPlan("h1", List.of(outcome))));
        List<PlayPlan> plays = PlanMigration.withAllowances(
                List.of(new PlayPlan(0, "Before", "", false, List.of("h1"), List.of(task))));
        PlanRequest request = new PlanRequest(
                List.of("p.yml"), List.of("hosts.ini"), Optional.empty(), List.of(), List.of(), List.of(), false);
        Plan plan = new Plan(
                "7K3",
                Instant.EPOCH,
                request,
                List.of(),
                plays,
                List.of(),
                Ledger.EMPTY,
                Set.of(),
                List.of(),
                Optional.empty(),
                PlanBinding.NONE,
                impact);
        return PlanJson.read(new PlanJson(secrets).write(plan));
    }

    @Test
    void a_precaution_may_appear_or_disappear_but_no_other_act() {
        Plan without = plan(new ClientImpact(true, List.of()), ENABLE);
        Plan with = plan(IMPACT, PRECAUTION, ENABLE);
        assertThat(with.clientImpact()).isEqualTo(IMPACT);
        assertThat(PlanDifference.of(without, with, secrets)).isEmpty();
        assertThat(PlanDifference.of(with, without, secrets)).isEmpty();
        assertThat(OlderPlans.approvedBy(without, with)).isEqualTo(with);
        assertThat(PlanDifference.of(without, plan(IMPACT, PRECAUTION.withEffects(List.of()), ENABLE), secrets))
                .isNotEmpty();
    }

    @Test
    void an_older_plan_approves_the_rest_without_the_precaution() {
        Plan older = plan(ClientImpact.UNKNOWN, ENABLE);
        Plan now = plan(IMPACT, PRECAUTION, ENABLE);
        assertThat(new PlanJson(secrets).write(older).has("precautions")).isFalse();
        assertThat(PlanDifference.of(older, now, secrets)).isEmpty();

        Plan approved = OlderPlans.approvedBy(older, now);
        TaskPlan task = approved.plays().getFirst().tasks().getFirst();
        assertThat(approved.clientImpact().allowsPrecautions()).isFalse();
        assertThat(approved.clientImpact().forecasts().getFirst().warning().orElseThrow())
                .contains("runs without", "raft snapshots");
        assertThat(task.changingActs()).containsExactly(ENABLE);
        assertThat(task.allowanceOn("h1").forIteration(0).unapproved(List.of(ENABLE), Evidence.BEFORE_RUN))
                .isEmpty();
    }
}
