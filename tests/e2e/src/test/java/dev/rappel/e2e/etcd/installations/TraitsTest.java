package dev.rappel.e2e.etcd.installations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class TraitsTest {
    @Test
    void the_combinations_have_every_pair_but_the_impossible_one() {
        List<Traits> all = Traits.pairwise(7);
        Set<List<String>> pairs =
                all.stream().flatMap(traits -> traits.pairs().stream()).collect(Collectors.toSet());

        int values = Stream.of(Trait.values())
                .mapToInt(trait -> trait.choices().size())
                .sum();
        int possible = Stream.of(Trait.values())
                        .mapToInt(trait -> trait.choices().size()
                                * (values - trait.choices().size()))
                        .sum()
                / 2;
        assertThat(pairs).hasSize(possible - 1).doesNotContain(List.of("BINARIES=shared", "NEIGHBOUR=none"));
        assertThat(all).hasSizeLessThan(40);
    }
}
