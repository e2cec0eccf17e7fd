package dev.rappel.cli.fleet;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.cli.session.OptionValues;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.fleet.WaveSizes;
import dev.rappel.engine.text.Failure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that set the pace of a fleet run, shared by {@code run} and {@code resume}. */
@OptionGroup(Heading.FLEET)
public final class RolloutOptions {
    @Option(
            names = "--waves",
            paramLabel = "SIZE,…",
            description =
                    "The clusters in each wave, as counts or percentages; the last size is repeated (default: 1,100%%).")
    private @Nullable String waves;

    @Mixin
    private ParallelOption parallel = new ParallelOption();

    @Option(
            names = "--max-failed",
            paramLabel = "N",
            description = "How many clusters may fail after the first wave without stopping the run (default: 0).")
    private @Nullable Integer maxFailed;

    @Option(
            names = "--wave-soak",
            paramLabel = "TIME",
            description =
                    "How long a wave must stay healthy before the next starts (default: 15s, for the first only).")
    private @Nullable String soak;

    @Option(
            names = "--first-wave-timeout",
            paramLabel = "TIME",
            description =
                    "How long a shard waits for the first wave, or a part of the same cluster, in another shard (default: 2h).")
    private @Nullable String firstWaveTimeout;

    /** Returns a policy with the given options in place of its own. */
    RolloutPolicy applyTo(RolloutPolicy earlier) throws Failure {
        if (maxFailed != null && maxFailed < 0) {
            throw Failure.of(Failure.Kind.USAGE, "--max-failed takes a number from 0");
        }
        Duration time = soak == null ? earlier.soak() : OptionValues.duration("--wave-soak", soak);
        return new RolloutPolicy(
                waves == null ? earlier.waves() : WaveSizes.parse(waves),
                parallel.or(earlier),
                maxFailed == null ? earlier.maxFailed() : maxFailed,
                time,
                soak == null ? earlier.skipsCanarySoak() : time.isZero());
    }

    Duration firstWaveTimeout() throws Failure {
        return OptionValues.duration("--first-wave-timeout", firstWaveTimeout == null ? "2h" : firstWaveTimeout);
    }

    /** Rejects the options in a command that works on no fleet, which would ignore them. */
    public void requireAbsent() throws Failure {
        parallel.requireAbsent();
        if (waves != null || maxFailed != null || soak != null || firstWaveTimeout != null) {
            throw FleetOptions.onlyForFleets(
                    waves != null
                            ? "--waves"
                            : maxFailed != null
                                    ? "--max-failed"
                                    : soak != null ? "--wave-soak" : "--first-wave-timeout");
        }
    }
}
