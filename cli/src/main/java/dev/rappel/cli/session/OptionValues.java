package dev.rappel.cli.session;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;

/** Parses the values of options. */
public final class OptionValues {
    private OptionValues() {}

    public static Duration duration(String option, String text) throws Failure {
        return DurationText.parse(text)
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, option + " takes a duration")
                        .why("\"" + text + "\" is not a duration")
                        .help("include a unit, as in 30s or 10m"));
    }
}
