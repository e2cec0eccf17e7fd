package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.GuardHazards;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Notice;
import dev.rappel.engine.plan.Acceptances;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ApiServerRulesTest {
    private static final ApiServerRules.Status OWN = ready("a");

    private static ApiServerRules.Status ready(String name) {
        return new ApiServerRules.Status(name, Readiness.READY, ApiServerRules.Outlook.UNCHANGED);
    }

    private static ApiServerRules.Status unready(String name, ApiServerRules.Outlook outlook) {
        return new ApiServerRules.Status(name, new Readiness(Readiness.State.UNREADY, "connection refused"), outlook);
    }

    private static ApiServerRules.Status down(String name) {
        return unready(name, ApiServerRules.Outlook.UNCHANGED);
    }

    private static GuardVerdict evaluate(ApiServerRules.Status own, ApiServerRules.Status... others) {
        return ApiServerRules.evaluate(own, List.of(others), List.of(), Optional.empty());
    }

    private static List<String> warnings(GuardVerdict verdict) {
        assertThat(verdict).isInstanceOf(GuardVerdict.Allowed.class);
        return ((GuardVerdict.Allowed) verdict)
                .notices().all().stream().map(Notice::line).toList();
    }

    private static GuardVerdict.Denied denial(GuardVerdict verdict) {
        assertThat(verdict).isInstanceOf(GuardVerdict.Denied.class);
        return (GuardVerdict.Denied) verdict;
    }

    @Test
    void all_others_must_be_ready() {
        assertThat(warnings(evaluate(OWN, ready("b"), ready("c")))).isEmpty();
        GuardVerdict.Denied denied = denial(evaluate(OWN, ready("b"), down("c")));
        assertThat(denied.reason()).isEqualTo(GuardVerdict.Reason.PEERS_UNHEALTHY);
        assertThat(denied.why()).contains("c (connection refused)");
        assertThat(denied.help()).endsWith("kubernetes_min_ready=1");
    }

    private static ApiServerRules.Status unknown(String name) {
        return new ApiServerRules.Status(
                name, new Readiness(Readiness.State.UNKNOWN, "/readyz returned 401"), ApiServerRules.Outlook.UNCHANGED);
    }

    private static List<Hazard> hazards(Optional<Long> minReady, ApiServerRules.Status... others) {
        return ((GuardVerdict.Allowed) ApiServerRules.evaluate(OWN, List.of(others), List.of(), minReady))
                .notices()
                .hazards();
    }

    @Test
    void unknown_readiness_is_a_hazard_only_if_the_verdict_rests_on_it() {
        assertThat(hazards(Optional.empty(), unknown("b"), unknown("c")))
                .singleElement()
                .satisfies(hazard -> {
                    assertThat(hazard.name()).isEqualTo(GuardHazards.CANNOT_ANSWER.name());
                    assertThat(hazard.isAccepted()).isFalse();
                    assertThat(Acceptances.of(List.of("guard-cannot-answer"))
                                    .applyTo(hazard)
                                    .isAccepted())
                            .isTrue();
                });
        assertThat(hazards(Optional.of(2L), ready("b"), unknown("c"))).hasSize(1);
        assertThat(hazards(Optional.empty(), ready("b"), unknown("c"))).isEmpty();
        assertThat(hazards(Optional.of(0L), unknown("b"), unknown("c"))).isEmpty();
    }

    @Test
    void an_outage_that_the_variable_allows_is_recorded() {
        assertThat(hazards(Optional.of(0L), down("b"), down("c")))
                .singleElement()
                .satisfies(hazard -> {
                    assertThat(hazard.name()).isEqualTo(KubernetesHazards.API_OUTAGE.name());
                    assertThat(hazard.acceptance()).contains("kubernetes_min_ready");
                });
        assertThat(hazards(Optional.of(0L), ready("b"), down("c"))).isEmpty();
        assertThat(hazards(Optional.empty())).isEmpty();
    }

    @Test
    void the_operator_can_require_fewer() {
        assertThat(warnings(ApiServerRules.evaluate(OWN, List.of(ready("b"), down("c")), List.of(), Optional.of(1L))))
                .isEmpty();
        List<ApiServerRules.Status> none = List.of(down("b"), down("c"));
        GuardVerdict.Denied last = denial(ApiServerRules.evaluate(OWN, none, List.of(), Optional.of(1L)));
        assertThat(last.why()).contains("the last one");
        assertThat(last.help()).endsWith("kubernetes_min_ready=0");
        assertThat(warnings(ApiServerRules.evaluate(OWN, none, List.of(), Optional.of(0L))))
                .hasSize(1);
    }

    @Test
    void a_service_that_is_down_or_single_does_not_block_a_repair() {
        assertThat(warnings(evaluate(down("a"), down("b"))))
                .singleElement()
                .asString()
                .contains("no API server is ready");
        assertThat(warnings(evaluate(down("a"), ready("b"), down("c"))))
                .singleElement()
                .asString()
                .contains("on a");
        assertThat(warnings(evaluate(OWN))).singleElement().asString().contains("the API is unavailable");
    }

    @Test
    void an_unreachable_host_is_no_proof_of_a_single_instance() {
        assertThat(denial(ApiServerRules.evaluate(OWN, List.of(), List.of("b"), Optional.empty()))
                        .reason())
                .isEqualTo(GuardVerdict.Reason.UNKNOWN_STATE);
        assertThat(warnings(ApiServerRules.evaluate(OWN, List.of(), List.of("b"), Optional.of(0L))))
                .hasSize(1);
    }

    @Test
    void a_plan_counts_the_servers_that_earlier_tasks_start_or_stop() {
        assertThat(warnings(evaluate(OWN, unready("b", ApiServerRules.Outlook.RECOVERS))))
                .singleElement()
                .asString()
                .contains("the run waits");
        var stopped = new ApiServerRules.Status("b", Readiness.READY, ApiServerRules.Outlook.STOPPED);
        assertThat(denial(evaluate(OWN, stopped, ready("c"))).reason()).isEqualTo(GuardVerdict.Reason.TOO_FEW_MEMBERS);
    }
}
