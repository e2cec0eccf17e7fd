package dev.rappel.engine.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FileModeTest {
    @ParameterizedTest
    @ValueSource(strings = {"0644", "u=rw,go=r", "a=r,u+w", "u=wr,g=r,o=r"})
    void accepts_absolute_modes(String written) {
        assertThat(FileMode.parse(written)).contains(new FileMode(0644));
    }

    @ParameterizedTest
    @ValueSource(strings = {"u+x", "u=rw", "a=rX", "go-w", "", "rw", "888"})
    void rejects_relative_modes(String written) {
        assertThat(FileMode.parse(written)).isEmpty();
    }

    @Test
    void applies_a_relative_mode_to_existing_bits() {
        assertThat(FileMode.applySymbolic(0644, "u+x")).contains(0744);
        assertThat(FileMode.applySymbolic(0644, "g+w,o=")).contains(0660);
        assertThat(FileMode.applySymbolic(0755, "a=rX")).contains(0555);
        assertThat(FileMode.applySymbolic(0755, "+s")).contains(06755);
    }
}
