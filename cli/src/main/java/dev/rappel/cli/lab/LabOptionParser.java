package dev.rappel.cli.lab;

import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DataSize;
import dev.rappel.engine.value.DurationText;
import dev.rappel.lab.cluster.RestartPolicy;
import java.time.Duration;

/** Parses the values of lab options. */
final class LabOptionParser {
    private LabOptionParser() {}

    static long bytes(String option, String text) throws Failure {
        return DataSize.parse(text)
                .orElseThrow(() -> invalid(option, text, "a size", "200MB or 1GiB"))
                .bytes();
    }

    static Duration time(String option, String text) throws Failure {
        return DurationText.parse(text).orElseThrow(() -> invalid(option, text, "a duration", "500ms, 30s or 5m"));
    }

    static RestartPolicy restart(String text) throws Failure {
        return switch (text) {
            case "always" -> RestartPolicy.ALWAYS;
            case "on-failure" -> RestartPolicy.ON_FAILURE;
            default -> throw invalid("--restart", text, "a restart policy", "always or on-failure");
        };
    }

    private static Failure invalid(String option, String text, String what, String examples) {
        return Failure.of(Failure.Kind.USAGE, option + ": '" + text + "' is not " + what)
                .help("use a value such as " + examples);
    }
}
