package dev.rappel.engine.text.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected results are those of Python's {@code re.sub} with {@code re.MULTILINE}. */
final class PythonRegexTest {

    private static String substitute(String regex, String replacement, String text) {
        return new Substitution(PythonRegex.compile(regex, Pattern.MULTILINE), replacement)
                .apply(text)
                .text();
    }

    @Test
    void syntax_that_java_reads_differently_is_translated() {
        assertThat(substitute("[[a&&b]", "-", "[&c")).isEqualTo("--c");
        assertThat(substitute("[^]a]", "-", "]ab")).isEqualTo("]a-");
        assertThat(substitute("a{,2}b{x}", "-", "aaab{x}")).isEqualTo("a-");
        assertThat(substitute("ba{,}", "-", "baa")).isEqualTo("-");
        assertThat(substitute("^|\\Z", "-", "a\rb\n")).isEqualTo("-a\rb\n-");
    }

    @Test
    void group_names_may_contain_underscores() {
        assertThat(substitute("(?P<_a>.)(?P<a_b>.)(?P<a0b>.)(?P=a_b)", "\\g<a0b>\\g<a_b>\\g<_a>", "xyzy"))
                .isEqualTo("zyx");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\2", "\\g<b>", "\\g<99999999999>", "\\d", "\\"})
    void an_invalid_replacement_is_found_without_a_text(String replacement) {
        Substitution substitution = new Substitution(PythonRegex.compile("(?P<a>x)", 0), replacement);

        assertThatThrownBy(() -> substitution.check("replace")).hasMessageStartingWith("`replace` ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\p{Alpha}", "[\\h\\w]", "\\Q{\\E|a", "(?<n>a)", "(?x) a", "a(?m)"})
    void java_syntax_is_passed_on_and_reported(String regex) {
        assertThat("a").matches(PythonRegex.compile(regex, 0));
        assertThat(PythonRegex.findUntranslated(regex)).isPresent();
    }

    @Test
    void common_syntax_is_not_reported() {
        assertThat(PythonRegex.findUntranslated("(?im)^(?P<a>[\\w(?]+)(?s:.)(?<!\\\\h)\\Z"))
                .isEmpty();
    }
}
