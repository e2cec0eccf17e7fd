package dev.rappel.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.ServiceCluster;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.ClaimSurvey;
import dev.rappel.engine.plan.observe.ClaimingRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The claim of a run that has gone silent while it was interrupting a host that does not come back. */
final class AbandonedReservationTest {
    private static final List<String> HOSTS = List.of("h1", "h2", "h3");
    private static final String RESTART = "- hosts: h2\n  tasks:\n    - keep: {key: pid, value: new, mode: restarts}\n";

    private Trial trial;
    private MemoryGuard guard;

    @BeforeEach
    void createCluster(@TempDir Path directory) {
        trial = new Trial(directory);
        guard = new MemoryGuard(trial.hosts);
        guard.shared = new ServiceCluster(3, Set.of(), Optional.empty());
        trial.modules = KeepModule.ALL.guardedBy(List.of(guard));
        trial.putEverywhere("member", "a");
    }

    private static HostClaim.Rival claim(String cluster, String machine, int age, HostClaim.State state) {
        return new HostClaim.Rival(
                new HostClaim.Cluster("db", Optional.of(cluster).filter(id -> !id.isEmpty())),
                new HostClaim.Owner("other", "ann's run"),
                new HostClaim.Intent(List.of(new HostClaim.Member(machine, "h9", "db")), false),
                Duration.ofSeconds(age),
                state,
                "claim-" + cluster,
                "rm claim-" + cluster);
    }

    private static HostClaim.Rival silent(String cluster) {
        return claim(cluster, "lost", 900, HostClaim.State.DISCONNECTED);
    }

    private AffectedMember member() {
        return new AffectedMember("db", guard.memberOf("a"), "h1", RunAs.LOGIN);
    }

    private ClaimSurvey survey() throws InterruptedException {
        return ClaimSurvey.take(trial.hosts, new Parallel(1), HOSTS, member());
    }

    @ParameterizedTest
    @CsvSource({
        "h1 h2 h3, true", // removed, or replaced by a host of any name
        "h1 h2, true",
        "h1 h2 h3 h9, false", // still listed
        "h1 h2 h4, false", // a member that cannot be located may be the claimed one
        "'', false" // no quorum
    })
    void the_claim_ends_only_if_all_listed_members_are_found_elsewhere(String listed, boolean ends) throws Exception {
        guard.listed = listed.isEmpty() ? Set.of() : Set.of(listed.split(" "));
        trial.hosts.rivals = List.of(silent("a"));

        assertThat(survey().runs(member().claimed()).getFirst().work()).hasSize(ends ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({"h1 h2, 2", "h1 h2 h3, 3"})
    void a_command_counts_only_on_a_host_with_a_member(String listed, int commands) throws Exception {
        guard.listed = Set.of(listed.split(" "));
        trial.hosts.rivals = List.of(claim("a", "h3", 900, HostClaim.State.RUNNING));

        assertThat(survey().runs(member().claimed()).getFirst().work()).hasSize(commands);
    }

    @Test
    void claims_that_may_be_for_another_cluster_stay() throws Exception {
        guard.listed = Set.copyOf(HOSTS);
        trial.hosts.rivals = List.of(silent("a"), silent("b"), silent(""));

        ClaimSurvey survey = survey();

        assertThat(survey.runs(member().claimed()).getFirst().claims())
                .as("the claims that a successor removes")
                .allMatch(claim -> claim.rival().file().equals("claim-a"));
        assertThat(survey.runs(silent("b").cluster())).singleElement().matches(ClaimingRun::isAbandoned);
    }

    @ParameterizedTest
    @CsvSource({
        "a, 900, CONNECTED, false, true",
        "a, 1, DISCONNECTED, false, true",
        "'', 900, DISCONNECTED, false, true",
        "a, 1, CONNECTED, false, false",
        "a, 900, DISCONNECTED, true, false",
        "b, 900, DISCONNECTED, false, false"
    })
    void the_plan_names_a_reservation_whose_run_is_gone_and_the_command_that_ends_it(
            String cluster, int age, HostClaim.State state, boolean removed, boolean warns) throws Exception {
        guard.listed = removed ? Set.copyOf(HOSTS) : Set.of("h1", "h2", "h3", "h9");
        trial.hosts.rivals = List.of(claim(cluster, "lost", age, state));

        trial.run(RESTART);

        assertThat(trial.plans.getFirst().plays().getFirst().warnings())
                .hasSize(warns ? 1 : 0)
                .allSatisfy(warning -> assertThat(warning).contains("ann's run", "h9", "\n  rm claim-" + cluster));
    }
}
