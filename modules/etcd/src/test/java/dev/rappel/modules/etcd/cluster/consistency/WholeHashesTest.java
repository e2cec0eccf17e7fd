package dev.rappel.modules.etcd.cluster.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WholeHashesTest {
    private static final List<String> MEMBERS = List.of("a", "b", "c");
    private static final List<Set<String>> APART = MEMBERS.stream().map(Set::of).toList();

    @Test
    void pairs_from_several_tries_add_up() {
        List<Set<String>> first = WholeHashes.joined(APART, MEMBERS, List.of(1, 1, 2));
        assertThat(first).containsExactlyInAnyOrder(Set.of("a", "b"), Set.of("c"));

        assertThat(WholeHashes.joined(first, MEMBERS, List.of(3, 4, 4))).containsExactly(Set.copyOf(MEMBERS));
    }

    @Test
    void a_member_that_never_agrees_stays_apart() {
        List<Set<String>> first = WholeHashes.joined(APART, MEMBERS, List.of(1, 2, 1));

        assertThat(WholeHashes.joined(first, MEMBERS, List.of(2, 1, 3)))
                .containsExactlyInAnyOrder(Set.of("a", "c"), Set.of("b"));
    }
}
