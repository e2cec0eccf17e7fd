package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.host.HostClaim;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("shell")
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

    private List<HostClaim.Rival> claims(HostConnections hosts) throws Exception {
        return hosts.claims("here", RunAs.LOGIN).claims().stream()
                .filter(claim -> claim.cluster().equals(cluster))
                .toList();
    }

    @Test
    void other_runs_see_a_claim_and_its_intent_until_it_is_released() throws Exception {
        try (HostConnections first = open();
                HostConnections second = open()) {
            HostClaim claim = first.claim("here", cluster, ANN);
            HostClaim.Intent intent = new HostClaim.Intent(List.of(new HostClaim.Member("m/1", "a, b", "db@*")), true);
            claim.publish(intent);
            HostClaim rival = second.claim("here", new HostClaim.Cluster(cluster.service(), Optional.empty()), BOB);
            assertThat(rival.release()).isTrue();
            HostClaim unrelated = second.claim("here", new HostClaim.Cluster(cluster.service(), Optional.of("x")), BOB);
            assertThat(unrelated.release()).isTrue();

            assertThat(List.of(claim, rival, unrelated))
                    .extracting(HostClaim::isContested)
                    .containsExactly(false, true, false);
            assertThat(claim.isHeld()).isTrue();
            assertThat(claims(second))
                    .singleElement()
                    .returns(ANN, HostClaim.Rival::owner)
                    .returns(intent, HostClaim.Rival::intent);

            assertThat(claim.release()).isTrue();
            assertThat(claim.isHeld()).isFalse();
            assertThat(claims(second)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void other_runs_can_tell_a_repair_from_a_reservation(boolean hasLease) throws Exception {
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, ANN);
            HostClaim.Intent intent =
                    new HostClaim.Intent(List.of(new HostClaim.Member("m", "a", "db")), hasLease, true);

            claim.publish(intent);

            assertThat(claims(hosts)).extracting(HostClaim.Rival::intent).containsExactly(intent);
            assertThat(claim.release()).isTrue();
        }
    }

    @Test
    void a_claim_outlives_its_run_and_can_be_removed() throws Exception {
        try (HostConnections dead = open()) {
            var _ = dead.claim("here", cluster, ANN);
        }
        try (HostConnections hosts = open()) {
            hosts.removeClaim("here", RunAs.LOGIN, claims(hosts).getFirst().file());

            assertThat(claims(hosts)).isEmpty();
        }
    }

    @Test
    void a_file_name_is_never_code() {
        HostClaim.Listing listing = ClaimListing.parse("""
                rappel-machine m
                rappel-claim db/1 peer 3 CONNECTED /run/lock/rappel-claim.a ann - run 1
                rappel-claim db/1 code 3 CONNECTED /run/lock/rappel-claim.c;reboot ann - run 3
                """, "h1", false, _ -> "");

        assertThat(listing.claims()).extracting(HostClaim.Rival::intent).containsExactly(HostClaim.Intent.NONE);
    }

    @Test
    void a_fenced_script_runs_as_it_would_without_the_fence_and_other_runs_see_it() throws Exception {
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, ANN);
            assertThat(claims(hosts)).noneMatch(HostClaim.Rival::running);
            Script script = Script.of(
                    "sleep 0.1 & wait; env | grep ^rappel_; flock -n \"$2\" true || echo \"$1\"; exit 3",
                    DEADLINE,
                    new Value.Text("a b"),
                    new Value.Text(claim.file()));

            assertThat(hosts.to("here", RunAs.LOGIN).run(claim.fence(script, Optional.of("exit 76"))))
                    .isEqualTo(new ScriptResult(3, "a b\n", ""));
            assertThat(claim.release()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm \"$1\"", "sed -i '$s/^[0-9]*/0/' \"$1\"", "sed -i '$i lapsed' \"$1\""})
    void an_act_does_not_begin_under_a_claim_that_is_lost_but_one_that_has_begun_goes_on(String loss) throws Exception {
        try (HostConnections hosts = open()) {
            HostAccess host = hosts.to("here", RunAs.LOGIN);
            HostClaim claim = hosts.claim("here", cluster, ANN);
            Script act = Script.of("echo done", DEADLINE);
            assertThat(host.run(Script.of(loss, DEADLINE, new Value.Text(claim.file())))
                            .ok())
                    .isTrue();

            assertThat(host.run(claim.fence(act, Optional.of("exit 76")))).isEqualTo(new ScriptResult(76, "", ""));
            assertThat(host.run(claim.fence(act, Optional.empty()))).isEqualTo(new ScriptResult(0, "done\n", ""));
            assertThat(claim.release()).isTrue();
        }
    }

    @Test
    void a_run_learns_that_its_claim_was_removed() throws Exception {
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, ANN);
            hosts.removeClaim("here", RunAs.LOGIN, claim.file());

            claim.publish(new HostClaim.Intent(List.of(new HostClaim.Member(claim.machine(), "here", "db")), false));

            assertThat(claim.isHeld()).isFalse();
        }
    }

    @Test
    void the_host_kills_a_fenced_script_at_its_deadline() throws Exception {
        try (HostConnections hosts = open()) {
            HostClaim claim = hosts.claim("here", cluster, ANN);
            Script fenced = claim.fence(Script.of("sleep 50; touch stopped", Duration.ofMillis(1)), Optional.empty());

            // The run itself would wait for longer.
            assertThatThrownBy(() -> hosts.to("here", RunAs.LOGIN)
                            .run(new Script(fenced.text(), List.of(), fenced.environment(), DEADLINE)))
                    .isInstanceOf(Failure.class);
            assertThat(directory.resolve("stopped")).doesNotExist();
            assertThat(claim.release()).isTrue();
        }
    }
}
