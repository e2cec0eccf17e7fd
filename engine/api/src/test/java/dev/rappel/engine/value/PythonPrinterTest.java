package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.text.syntax.PythonJson;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected results are those of Python's {@code str} and {@code json.dumps}. */
final class PythonPrinterTest {

    @ParameterizedTest
    @CsvSource({
        "1e16, 1e+16",
        "1e15, 1000000000000000.0",
        "0.0001, 0.0001",
        "-0.000015, -1.5e-05",
        "-0, -0.0",
        "NaN, nan"
    })
    void floats_have_the_notation_of_python(double number, String expected) {
        assertThat(PythonPrinter.str(new Value.Decimal(number))).isEqualTo(expected);
    }

    @Test
    void strings_are_escaped_and_secrets_are_masked() {
        Value list = new Value.ListValue(
                List.of(new Value.Text("it's é\u00a0\n"), new Value.Secret(new Value.Int(1)), new Value.Nothing()));

        assertThat(PythonPrinter.str(list)).isEqualTo("[\"it's é\\xa0\\n\", " + Value.Secret.MASK + ", None]");
        assertThat(PythonPrinter.json(list, PythonJson.DEFAULT, false))
                .isEqualTo("[\"it's \\u00e9\\u00a0\\n\", \"" + "\\u2022".repeat(6) + "\", null]");
    }
}
