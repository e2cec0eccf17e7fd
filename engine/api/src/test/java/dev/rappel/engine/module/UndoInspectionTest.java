package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndoInspectionTest {
    @ParameterizedTest
    @CsvSource({
        "/a, /a, true",
        "/a/b, /a, true",
        "/a/b, /a/, true",
        "/a, /a/, true",
        "/a/, /a, true",
        "/a/, /a/b, true",
        "/a, /a/b, false",
        "/ab, /a/, false",
        "/a/, /ab, false"
    })
    void a_change_alters_its_parents_and_a_tree_its_contents(String changed, String inspected, boolean alters) {
        assertThat(UndoInspection.alters(changed, inspected)).isEqualTo(alters);
    }
}
