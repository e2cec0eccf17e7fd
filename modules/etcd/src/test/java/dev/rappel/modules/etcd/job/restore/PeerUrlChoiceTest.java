package dev.rappel.modules.etcd.job.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.job.restore.PeerUrlChoice.Answer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The host has the addresses 10.0.0.1 and 10.0.0.101, and its peer 10.0.0.2. Something answers at 1.1.1.1, nothing
 * listens at 2.2.2.2, and no other address exists.
 */
final class PeerUrlChoiceTest {
    private static final HostAddresses OWN = HostAddresses.parse("""
        own 127.0.0.1
        own 10.0.0.1
        own 10.0.0.101
        name a.example 10.0.0.1
        name debian 127.0.1.1
        name localhost 127.0.0.1
        """);

    private static final HostAddresses PEER = HostAddresses.parse("own 10.0.0.2\n");

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                        | list          | namesake   | advertised | listens         | result
        nothing has changed           | 10.0.0.1      |            | 10.0.0.1   | 10.0.0.1        | 10.0.0.1
        moved                         | 10.0.0.101    |            | 10.0.0.1   | 10.0.0.101      | 10.0.0.101
        moved, on all addresses       | 10.0.0.101    |            | 10.0.0.1   | 0.0.0.0         | 10.0.0.101
        moved, then lost its disk     |               | 10.0.0.101 | 10.0.0.1   | 0.0.0.0         | 10.0.0.101
        moved after the snapshot      |               | 10.0.0.1   | 10.0.0.1   | 10.0.0.101      | 10.0.0.101
        the host was renumbered       | 10.9.0.1      |            | 10.0.0.1   | 0.0.0.0         | 10.0.0.1
        only the listener was edited  | 10.9.0.1      |            | 10.9.0.1   | 10.0.0.1        | 10.0.0.1
        nothing was edited            | 10.9.0.1      |            | 10.9.0.1   | 0.0.0.0         | blocked
        another port                  | 10.0.0.1      |            | 10.0.0.1   | 0.0.0.0:2390    | 10.0.0.1:2390
        a name                        | a.example     |            | a.example  | 10.0.0.1        | a.example
        a name of the loopback        | debian        |            | debian     | 10.0.0.1        | debian
        a name that is gone           | b.example     |            | b.example  | 0.0.0.0         | blocked
        forwarded                     | 1.1.1.1       |            | 1.1.1.1    | 10.0.0.1        | 1.1.1.1
        perhaps forwarded             | 2.2.2.2       |            | 2.2.2.2    | 10.0.0.1        | 2.2.2.2?
        a namesake that still serves  |               | 1.1.1.1    | 10.9.0.1   | 0.0.0.0         | blocked
        its peer has its old address  | 10.0.0.2      |            | 10.0.0.2   | 0.0.0.0         | blocked
        it began as a single member   | localhost     |            | 10.0.0.1   | 0.0.0.0         | 10.0.0.1
        """)
    void a_stopped_member_gets_a_url_that_leads_to_it(
            String name,
            @Nullable String listed,
            @Nullable String namesake,
            String advertised,
            String listens,
            String result)
            throws Exception {
        PeerUrlChoice.Result chosen = choice(listed, namesake, advertised, listens, List.of(PEER))
                .choose(new FixedNetwork(PeerUrlChoiceTest::answer, PeerUrlChoiceTest::answer));

        assertThat(chosen.problem().isPresent() ? "blocked" : chosen.urls() + (chosen.verified() ? "" : "?"))
                .isEqualTo(
                        result.equals("blocked")
                                ? result
                                : url(result.replace("?", "")) + (result.endsWith("?") ? "?" : ""));
    }

    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, REFUSED, true",
        "REFUSED, ACCEPTED, true",
        "REFUSED, REFUSED, false",
        "UNKNOWN, UNKNOWN, false"
    })
    void a_firewall_between_the_hosts_blocks(Answer fromPeers, Answer fromItself, boolean blocked) throws Exception {
        PeerUrlChoice.Result chosen = choice("10.0.0.1", null, "10.0.0.1", "10.0.0.1", List.of(PEER))
                .choose(new FixedNetwork(_ -> fromPeers, _ -> fromItself));

        assertThat(chosen.problem().isPresent()).isEqualTo(blocked);
    }

    @ParameterizedTest
    @CsvSource({"localhost, localhost, true", "10.9.0.1, 0.0.0.0, false"})
    void a_single_member_is_never_blocked(String address, String listens, boolean verified) throws Exception {
        PeerUrlChoice.Result chosen = choice(address, null, address, listens, List.of())
                .choose(new FixedNetwork(PeerUrlChoiceTest::answer, PeerUrlChoiceTest::answer));

        assertThat(chosen).isEqualTo(new PeerUrlChoice.Result(url(address), verified, Optional.empty()));
    }

    private static Answer answer(Endpoint.Url url) {
        return switch (url.host()) {
            case "1.1.1.1" -> Answer.ACCEPTED;
            case "2.2.2.2", "10.0.0.1", "10.0.0.101", "10.0.0.2", "a.example", "debian" -> Answer.REFUSED;
            default -> Answer.UNREACHABLE;
        };
    }

    private static PeerUrlChoice choice(
            @Nullable String listed,
            @Nullable String namesake,
            String advertised,
            String listens,
            List<HostAddresses> others) {
        StoredData data = new StoredData(Optional.empty(), Optional.of(7L), Set.of(), Set.of(), Optional.empty());
        MemberToRestore member = RestoreFixtures.host(
                "a",
                data,
                Map.of(),
                "--initial-advertise-peer-urls %s --listen-peer-urls %s".formatted(url(advertised), url(listens)));
        return new PeerUrlChoice(member, List.of(list(7, listed), list(8, namesake)), OWN, others);
    }

    private static List<ListedMember> list(long id, @Nullable String address) {
        return address == null
                ? List.of()
                : List.of(new ListedMember(id, "a", List.of(url(address)), List.of(), false));
    }

    private static String url(String address) {
        return "http://" + address + (address.contains(":") ? "" : ":2380");
    }

    private record FixedNetwork(Function<Endpoint.Url, Answer> peers, Function<Endpoint.Url, Answer> itself)
            implements PeerUrlChoice.Network {
        @Override
        public Answer fromPeers(Endpoint.Url url) {
            return peers.apply(url);
        }

        @Override
        public Answer fromItself(Endpoint.Url url) {
            return itself.apply(url);
        }
    }
}
