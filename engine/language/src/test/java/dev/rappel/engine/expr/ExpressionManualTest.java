package dev.rappel.engine.expr;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import dev.rappel.engine.value.EvaluationResult;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The tables of operators and functions in docs/reference/expressions.md. */
final class ExpressionManualTest {
    @Test
    void the_page_lists_exactly_the_functions_that_exist() throws IOException {
        assertThat(rows("function").flatMap(row -> matches("`(\\w+)`", row.substring(0, row.indexOf(" | ")))))
                .hasSameElementsAs(Sets.union(NameCheck.FUNCTIONS, NameCheck.MACROS));
    }

    static Stream<String> examples() throws IOException {
        return rows("operator|function").map(row -> row.replaceFirst(".* \\| `(.+)` \\|$", "$1"));
    }

    @ParameterizedTest
    @MethodSource("examples")
    void every_example_is_true(String example) {
        assertThat(Samples.expression(example).evaluate(NameBindings.of(Map.of())))
                .isInstanceOfSatisfying(
                        EvaluationResult.Known.class,
                        known -> assertThat(known.value()).isEqualTo(new Value.Bool(true)));
    }

    /** The rows of the tables whose first column has this heading. */
    private static Stream<String> rows(String heading) throws IOException {
        String page = Files.readString(Path.of("../../docs/reference/expressions.md"));
        return matches("(?m)^\\| (?:" + heading + ") \\|.*\\n.*\\n((?:\\|.*\\n)+)", page)
                .flatMap(String::lines);
    }

    private static Stream<String> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1));
    }
}
