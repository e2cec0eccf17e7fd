package dev.rappel.engine.text.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.SourceSpan;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ShellWordsTest {

    private static List<String> split(String line, ShellWords.Dialect dialect) {
        return ShellWords.split(line, dialect).texts();
    }

    @Test
    void the_dialects_differ_in_escapes_and_comments() {
        String line = "a\\ b \"\\$c\\\"\" '\\' d#e";

        assertThat(split(line, ShellWords.Dialect.POSIX)).containsExactly("a b", "$c\"", "\\", "d#e");
        assertThat(split(line, ShellWords.Dialect.SHLEX)).containsExactly("a b", "\\$c\"", "\\", "d#e");
        assertThat(split(line, ShellWords.Dialect.SHLEX_WITH_COMMENTS)).containsExactly("a b", "\\$c\"", "\\", "d");
        assertThat(split("a\\ b \"c\\\" ''", ShellWords.Dialect.QUOTES_ONLY)).containsExactly("a\\", "b", "c\\", "");
    }

    @Test
    void only_a_shell_joins_continued_lines() {
        assertThat(split("a\\\nb \"c\\\nd\"", ShellWords.Dialect.POSIX)).containsExactly("ab", "cd");
        assertThat(split("a \\\n  b", ShellWords.Dialect.POSIX)).containsExactly("a", "b");
        assertThat(split("a\\\nb \"c\\\nd\"", ShellWords.Dialect.SHLEX)).containsExactly("a\nb", "c\\\nd");
    }

    @Test
    void an_unclosed_quote_and_a_trailing_backslash_are_located() {
        ShellWords quote = ShellWords.split("'a' \"b\\", ShellWords.Dialect.SHLEX);

        assertThat(quote.unclosed().map(SourceSpan::start)).contains(4);
        assertThat(quote.hasTrailingBackslash()).isFalse();
        assertThat(ShellWords.split("a\\", ShellWords.Dialect.SHLEX).hasTrailingBackslash())
                .isTrue();
    }

    @Test
    void a_dollar_sign_is_an_expansion_unless_it_is_escaped_or_in_single_quotes() {
        assertThat(ShellWords.split("$a\"$b\\$c\"'$d'\\$e", ShellWords.Dialect.POSIX)
                        .words()
                        .getFirst()
                        .expansions())
                .containsExactly(0, 3);
    }

    @Test
    void joined_arguments_split_into_the_same_arguments() {
        List<String> arguments = List.of("-e", "a=b,c", "", "it's", "~/$x \\", "a\nb");

        assertThat(ShellWords.join(arguments)).isEqualTo("-e a=b,c '' 'it'\\''s' '~/$x \\' 'a\nb'");
        assertThat(split(ShellWords.join(arguments), ShellWords.Dialect.POSIX)).isEqualTo(arguments);
    }
}
