package dev.rappel.modules.etcd.guard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.rpc.ListedMember;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PeerSetupTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            # case,                     before,      CA,    now,         own entry,   the peer,    serves, denied
            list not yet moved,         http://10.0.0.1:1,  false, http://10.0.0.2:1,  http://10.0.0.1:1,  http://10.0.0.9:1,  false,  false
            list moved,                 http://10.0.0.1:1,  false, http://10.0.0.2:1,  http://10.0.0.2:1,  http://10.0.0.9:1,  true,   true
            list on TLS,                http://10.0.0.1:1,  true,  https://10.0.0.1:1, https://10.0.0.1:1, http://10.0.0.9:1,  true,   true
            CA not yet needed,          http://10.0.0.1:1,  false, http://10.0.0.1:1,  http://10.0.0.1:1,  http://10.0.0.9:1,  true,   false
            CA needed for a peer,       http://10.0.0.1:1,  false, http://10.0.0.1:1,  http://10.0.0.1:1,  https://10.0.0.9:1, true,   true
            CA of a member that fails,  http://10.0.0.1:1,  false, http://10.0.0.1:1,  http://10.0.0.1:1,  https://10.0.0.9:1, false,  false
            CA stays,                   http://10.0.0.1:1,  true,  https://10.0.0.1:1, http://10.0.0.1:1,  https://10.0.0.9:1, true,   false
            """)
    void a_member_returns_only_to_options_that_fit_the_member_list(
            String name,
            String before,
            boolean hadCa,
            String now,
            String own,
            String peer,
            boolean serves,
            boolean denied) {
        List<ListedMember> listed = List.of(
                new ListedMember(1, "self", List.of(own), List.of(), false),
                new ListedMember(2, "peer", List.of(peer), List.of(), false));
        assertThat(new PeerSetup("self", before, before, hadCa)
                        .whyNotFrom(new PeerSetup("self", now, now, true), listed, Optional.empty(), serves)
                        .isPresent())
                .as(name)
                .isEqualTo(denied);
    }
}
