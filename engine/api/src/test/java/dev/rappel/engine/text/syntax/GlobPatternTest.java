package dev.rappel.engine.text.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected results are those of Python's {@code fnmatch.fnmatchcase}. */
final class GlobPatternTest {

    @ParameterizedTest
    @CsvSource({
        "*a?, .b/a😀, true",
        "*a, A, false",
        "[]a], ], true",
        "[!]a], ], false",
        "[!], [!], true",
        "[^a], b, false",
        "[a-], -, true",
        "[a-c], b, true",
        "[c-a], b, false",
        "[!c-a], b, true",
        "[a&&b], &, true",
        "\\*, \\a, true"
    })
    void matches_as_python_does(String pattern, String name, boolean matches) {
        assertThat(GlobPattern.of(pattern).matches(name)).isEqualTo(matches);
    }

    @Test
    void brackets_are_literal_without_classes() {
        assertThat(GlobPattern.withoutClasses("[web*]:22").matches("[web1]:22")).isTrue();
        assertThat(GlobPattern.withoutClasses("[web*]:22").matches("w:22")).isFalse();
    }

    @Test
    void many_stars_do_not_cause_exponential_backtracking() {
        assertThat(GlobPattern.of("*a".repeat(50) + "b").matches("a".repeat(200)))
                .isFalse();
    }
}
