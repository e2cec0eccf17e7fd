package dev.rappel.modules.etcd.format.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tables against each other: no option falls between them. */
final class TranslationRulesTest {
    private static final List<List<MinorVersion>> STEPS =
            List.of(step(7, 6), step(6, 5), step(5, 4), step(4, 5), step(5, 6), step(6, 7));

    @Test
    void every_flag_that_the_target_lacks_has_a_rule() {
        for (List<MinorVersion> step : STEPS) {
            KnownOptions before = KnownOptions.of(step.getFirst());
            KnownOptions after = KnownOptions.of(step.getLast());
            TranslationRules rules = TranslationRules.of(step.getFirst(), step.getLast());
            assertThat(before.flags().keySet().stream()
                            .filter(f -> !after.knowsFlag(f) && !f.equals("feature-gates"))
                            .filter(f -> rules.option(f, "x").isEmpty()))
                    .as("lost from " + step)
                    .isEmpty();
        }
    }

    @Test
    void every_name_that_a_rule_makes_is_known_to_the_target() {
        for (List<MinorVersion> step : STEPS) {
            KnownOptions after = KnownOptions.of(step.getLast());
            assertThat(TranslationRules.of(step.getFirst(), step.getLast()).targetNames())
                    .as("made from " + step)
                    .allMatch(after::knowsFlag);
        }
    }

    private static List<MinorVersion> step(int from, int to) {
        return List.of(new MinorVersion(3, from), new MinorVersion(3, to));
    }
}
