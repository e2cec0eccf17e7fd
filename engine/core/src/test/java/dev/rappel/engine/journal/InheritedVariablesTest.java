package dev.rappel.engine.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class InheritedVariablesTest {
    private static List<String> without(List<String> set, String... arguments) {
        return InheritedVariables.without(List.of("waive"), List.of(arguments), set);
    }

    @Test
    void a_pair_is_removed_from_its_argument() {
        assertThat(without(List.of("waive"), "a='x waive=1' waive=\"b c\" d=e", "waive=f"))
                .containsExactly("a='x waive=1' d=e");
    }

    @Test
    void what_a_file_or_a_mapping_sets_is_withdrawn() {
        assertThat(without(List.of("waive"), "@vars.yml")).containsExactly("@vars.yml", "!waive");
        assertThat(without(List.of("waive"), "{waive: a}", "waive=b")).containsExactly("{waive: a}", "!waive");
        assertThat(without(List.of("other"), "@vars.yml")).containsExactly("@vars.yml");
    }
}
