package dev.rappel.modules.etcd.job.urls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.PortReason;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.survey.AddressSettings;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.HostRoute;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.cluster.clients.ClientSettings;
import dev.rappel.testkit.LocalHost;
import java.nio.channels.ByteChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Member a moves from 10.0.0.1 to 10.0.0.2, and member b stays at 10.0.0.3. */
final class AddressCheckTest {
    private static final String OTHER = "10.0.0.3";
    private static final String ROUTES = SafetyQuery.withFunctions(ScriptFactory.text(HostRoute.class, "routes.sh"));

    private PortReason peerPort = PortReason.CONNECTION_REFUSED;
    private String clientsOnB = "";

    @Test
    void a_port_that_refuses_has_been_reached() throws Exception {
        assertThat(problems(TestUrls.NEW, OTHER)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMEOUT", "NO_ROUTE"})
    void an_address_that_a_peer_cannot_reach_is_refused(PortReason reason) throws Exception {
        peerPort = reason;
        assertThat(problems(TestUrls.NEW, OTHER)).contains("b cannot reach http://10.0.0.2:2380");
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.3, 10.0.0.3", "10.0.0.2, 10.0.0.2", "10.0.0.3, 10.0.0.1"})
    void no_address_is_used_by_two_members_at_any_time(String a, String b) throws Exception {
        assertThat(problems(a, b)).contains("b has or gets " + TestUrls.peerUrl(a));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "0.0.0.0"})
    void a_client_that_knows_only_the_old_address_stops_the_move(String listener) throws Exception {
        clientsOnB = "apiserver etcd-servers=http://10.0.0.1:2379";
        assertThat(problems(TestUrls.NEW, OTHER, "--listen-client-urls=http://" + listener + ":2379"))
                .contains("the API server on b", "would be locked out: no member listens at");
    }

    @ParameterizedTest
    @ValueSource(strings = {TestUrls.NEW, OTHER, "127.0.0.1"})
    void one_endpoint_that_remains_is_enough(String address) throws Exception {
        clientsOnB = "apiserver etcd-servers=http://10.0.0.1:2379,http://" + address + ":2379";
        assertThat(problems(TestUrls.NEW, OTHER)).isEmpty();
    }

    private String problems(String a, String b, String... flagsOfA) throws Exception {
        List<AddressMove> moves = List.of(move("a", TestUrls.OLD, a, flagsOfA), move("b", OTHER, b));
        return ClusterProblem.seen(new AddressCheck(
                        new ClusterState(List.of(), Map.of()),
                        moves,
                        _ -> MemberAccess.DEFAULTS,
                        ClientSettings.DEFAULTS)
                .findings()
                .problems());
    }

    private AddressMove move(String name, String from, String to, String... flags) throws Exception {
        MemberUrls urls = TestUrls.member(TestUrls.peerUrl(from), from, flags);
        return AddressMove.of(
                new MemberUrls(host(name), urls.member(), urls.entry()),
                new AddressSettings(Optional.of(to), Optional.empty(), Optional.empty()),
                address -> address);
    }

    private HostAccess host(String name) {
        return new LocalHost() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public ScriptResult run(Script script) {
                if (script.text().equals(ROUTES)) {
                    return new ScriptResult(0, ((Value.Text) script.parameters().getFirst()).written(), "");
                }
                return new ScriptResult(0, name.equals("b") ? clientsOnB : "", "");
            }

            @Override
            public ByteChannel connect(String address, int port, Duration deadline) throws Failure {
                throw Failure.of(Failure.Kind.FAILED, "cannot connect").reason(peerPort);
            }
        };
    }
}
