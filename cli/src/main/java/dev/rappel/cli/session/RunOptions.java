package dev.rappel.cli.session;

import dev.rappel.engine.run.RunSettings;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.DurationText;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Approval and reconnect options, shared by {@code run} and {@code resume}. */
public final class RunOptions {
    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for approval. Required without a terminal.")
    private boolean yes;

    @Option(
            names = "--reconnect",
            paramLabel = "TIME",
            description =
                    "How long to keep reconnecting to a host that is lost during the run, such as 30s (default: 5m).")
    private String reconnect = DurationText.print(RunSettings.RECONNECT);

    public boolean yes() {
        return yes;
    }

    public Duration reconnect() throws Failure {
        return DurationText.parse(reconnect)
                .orElseThrow(() -> Failure.of(Failure.Kind.USAGE, "--reconnect takes a duration")
                        .why("\"" + reconnect + "\" is not a duration")
                        .help("include a unit, as in 30s or 10m"));
    }
}
