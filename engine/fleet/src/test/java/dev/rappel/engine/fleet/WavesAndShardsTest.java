package dev.rappel.engine.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WavesAndShardsTest {
    @Test
    void the_last_size_is_repeated_and_no_wave_is_empty() throws Exception {
        assertThat(WaveSizes.parse("1, 10%,100%").split(200)).containsExactly(1, 20, 179);
        assertThat(WaveSizes.parse("1,10%,2").split(7)).containsExactly(1, 1, 2, 2, 1);
        for (String wrong : List.of("", "0", "1,", "101%", "-1", "half")) {
            assertThatThrownBy(() -> WaveSizes.parse(wrong)).isInstanceOf(Failure.class);
        }
    }

    /** A change of the assignment would split a run between the shards of two versions. */
    @Test
    void shards_are_stable_and_may_be_counted_from_0_or_1() throws Exception {
        assertThat(Shard.parse("3/3")).isEqualTo(Shard.parse("0/3"));
        assertThat(Stream.of("c1", "c2", "c3", "c4").filter(Shard.parse("2/3")::takes))
                .containsExactly("c1", "c4");
        for (String wrong : List.of("4/3", "1/0", "1", "$(INDEX)/3")) {
            assertThatThrownBy(() -> Shard.parse(wrong)).isInstanceOf(Failure.class);
        }
    }
}
