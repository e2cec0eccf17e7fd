package dev.rappel.cli.fleet;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.fleet.RolloutPolicy;
import dev.rappel.engine.text.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --parallel}. */
@OptionGroup(Heading.FLEET)
public final class ParallelOption {
    private static final int MAX = 1000;

    @Option(names = "--parallel", paramLabel = "N", description = "How many clusters to work on at once (default: 10).")
    private @Nullable Integer parallel;

    int or(RolloutPolicy earlier) throws Failure {
        if (parallel != null && (parallel < 1 || parallel > MAX)) {
            throw Failure.of(Failure.Kind.USAGE, "--parallel takes a number from 1 to " + MAX);
        }
        return parallel == null ? earlier.parallel() : parallel;
    }

    /** Rejects the option in a command that works on no fleet. */
    public void requireAbsent() throws Failure {
        if (parallel != null) {
            throw FleetOptions.onlyForFleets("--parallel");
        }
    }
}
