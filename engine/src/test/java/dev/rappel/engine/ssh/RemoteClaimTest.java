package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RemoteClaimTest {
    private static final HostClaim.Owner ANN = new HostClaim.Owner("ann", "ann's $(run) \\c 1");
    private static final HostClaim.Owner BOB = new HostClaim.Owner("bob", "bob's run");
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final HostClaim.Cluster cluster = new HostClaim.Cluster("db " + UUID.randomUUID(), Optional.of("a/b c"));

    @TempDir
    Path directory;

    private HostConnections open() {
        return HostConnections.open(
                List.of(SshTarget.of("here", "here").withLocal(new SshTarget.Local(directory, false))),
                KeyPassphraseSource.NONE);
    }

    @Test
    void other_runs_see_a_claim_until_it_is_released() throws Exception {
        try (HostConnections first = open();
                HostConnections second = open()) {
            HostClaim claim = first.claim("here", cluster, ANN);
            HostClaim rival = second.claim("here", cluster, BOB);
            rival.release();

            assertThat(claim.rivals()).isEmpty();
            assertThat(rival.rivals()).extracting(HostClaim.Rival::owner).containsExactly(ANN);
            assertThat(second.claims("here", new HostClaim.Cluster(cluster.service(), Optional.of("other"))))
                    .isEmpty();
            assertThat(second.claims("here", new HostClaim.Cluster(cluster.service(), Optional.empty())))
                    .hasSize(1);

            claim.release();
            assertThat(claim.isHeld()).isFalse();
            assertThat(second.claims("here", cluster)).isEmpty();
        }
    }

    @Test
    void a_claim_outlives_its_run_and_can_be_evicted() throws Exception {
        try (HostConnections dead = open()) {
            var _ = dead.claim("here", cluster, ANN);
        }
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, BOB);
            assertThat(claim.rivals()).singleElement().returns(false, HostClaim.Rival::abandoned);

            claim.evict(ANN);
            claim.release();
            assertThat(hosts.claims("here", cluster)).isEmpty();
        }
    }

    @Test
    void only_a_settled_claim_on_a_locked_host_is_abandoned_and_an_old_one_is_ignored() {
        String word = ClaimListing.encode(cluster);
        ClaimListing listing = ClaimListing.parse("""
                x claim %1$s settled MEMBER 3 yes
                x claim %1$s stopping MEMBER 3 no
                x claim %1$s expired MEMBER 31 yes
                x claim %1$s garbage ROLE 3 yes
                """.formatted(word));

        assertThat(listing.unexpired(cluster, true))
                .extracting(HostClaim.Rival::abandoned)
                .containsExactly(true, false);
        assertThat(listing.unexpired(cluster, false)).noneMatch(HostClaim.Rival::abandoned);
    }

    @Test
    void a_fenced_script_runs_as_it_would_without_the_fence() throws Exception {
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, ANN);
            Script script = Script.of(
                    "sleep 1.5 & wait; env | grep ^rappel_; echo \"$1\"; exit 3", DEADLINE, new Value.Text("a b"));

            assertThat(hosts.to("here", RunAs.LOGIN).run(claim.fence(script)))
                    .isEqualTo(new ScriptResult(3, "a b\n", ""));
            claim.release();
        }
    }

    @Test
    void a_fenced_script_is_killed_when_its_claim_is_no_longer_renewed() throws Exception {
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, ANN);
            Script fenced = claim.fence(Script.of("sleep 50; touch stopped", DEADLINE));
            claim.release();
            SequencedMap<String, Value> environment = new LinkedHashMap<>(fenced.environment());
            environment.put(
                    "rappel_claim",
                    new Value.Text(Files.writeString(directory.resolve("stale"), "0 MEMBER\n")
                            .toString()));

            assertThatThrownBy(() -> hosts.to("here", RunAs.LOGIN)
                            .run(new Script(fenced.text(), List.of(), environment, DEADLINE)))
                    .isInstanceOf(Failure.class);
            assertThat(directory.resolve("stopped")).doesNotExist();
        }
    }
}
