package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonValuesTest {
    @Test
    void a_number_keeps_all_its_digits() {
        String members = "[10501334649042878790,-9223372036854775809,18446744073709551616,2.5,7]";
        assertThat(JsonValues.write(JsonValues.read(members))).isEqualTo(members);
    }

    @Test
    void a_response_gives_its_first_value_but_a_whole_text_must_be_one() {
        String lines = "{\"a\": 1}\n{\"b\": 2}\n";

        assertThat(JsonValues.read(lines))
                .isEqualTo(JsonValues.read("{\"a\": 1}"))
                .isInstanceOf(Value.MapValue.class);
        assertThat(JsonValues.parse(lines)).isEmpty();
    }
}
