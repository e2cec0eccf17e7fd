package dev.rappel.shards;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class SeedTest {
    private static final List<String> VARIANTS = List.of("a", "b", "c", "d", "e");

    @Test
    void a_seed_always_gives_the_same_sample() {
        assertThat(Seed.sample(2, VARIANTS, 7))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .isEqualTo(Seed.sample(2, VARIANTS, 7));
    }

    @Test
    void successive_seeds_reach_every_variant() {
        assertThat(LongStream.rangeClosed(1, 30)
                        .mapToObj(seed -> Seed.sample(1, VARIANTS, seed).getFirst()))
                .hasSameElementsAs(VARIANTS);
    }
}
