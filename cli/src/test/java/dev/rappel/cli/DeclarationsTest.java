package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rappel.engine.registry.Modules;
import org.junit.jupiter.api.Test;

/** Reads the declaration of every module, which a command does only for those that it uses. */
class DeclarationsTest {
    @Test
    void everyDefaultAndExampleIsAValueOfItsArgument() {
        assertThat(Modules.installed().all())
                .hasSizeGreaterThan(15)
                .allSatisfy(spec -> assertThatCode(() -> spec.schema().check())
                        .as(spec.name())
                        .doesNotThrowAnyException());
    }
}
