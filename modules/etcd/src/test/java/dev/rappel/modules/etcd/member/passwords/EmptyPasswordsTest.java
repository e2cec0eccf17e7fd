package dev.rappel.modules.etcd.member.passwords;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.Map;
import java.util.TreeMap;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EmptyPasswordsTest {
    private static StoredAuth root(boolean enabled, String password) {
        return new StoredAuth(
                1,
                new AccessRules(enabled, new TreeMap<>(), new TreeMap<>()),
                new TreeMap<>(Map.of(
                        "root",
                        OpenBSDBCrypt.generate("2a", password.toCharArray(), new byte[16], 4),
                        "odd",
                        "no hash")));
    }

    @ParameterizedTest
    @CsvSource({
        "true, word, word, ''",
        "true, word, '', h2",
        "false, word, '', h2",
        "true, '', '', 'h1, h2'",
        "false, '', '', ''"
    })
    void only_members_with_an_empty_password_are_named(boolean enabled, String first, String second, String named) {
        assertThat(ClusterProblem.affected(EmptyPasswords.of(
                                new TreeMap<>(Map.of("h1", root(enabled, first), "h2", root(enabled, second))),
                                Map.of(),
                                new EmptyPasswords.Verdicts())
                        .problems()))
                .isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({"true, word, '', true", "true, '', word, false", "false, word, '', false", "true, '', '', false"})
    void a_member_is_exposed_only_if_authentication_is_on_and_a_peer_rejects_the_password(
            boolean enabled, String peer, String own, boolean exposed) {
        EmptyPasswords found = EmptyPasswords.of(
                new TreeMap<>(Map.of("h1", root(enabled, peer), "h2", root(enabled, own))),
                Map.of(),
                new EmptyPasswords.Verdicts());

        assertThat(found.exposes("h2")).isEqualTo(exposed);
    }
}
