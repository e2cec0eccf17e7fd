package dev.rappel.cli.session;

import dev.rappel.cli.help.OptionGroup;
import dev.rappel.cli.help.OptionGroup.Heading;
import dev.rappel.engine.run.control.Pace;
import dev.rappel.engine.text.Failure;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set how fast a roll goes from one member to the next, shared by {@code run} and {@code resume}. */
@OptionGroup(Heading.PACE)
public final class PaceOptions {
    @Option(names = "--confirm", description = "Show the cluster's state, and ask before each further member.")
    private boolean confirm;

    @Option(
            names = "--soak",
            paramLabel = "TIME",
            description = "Watch each changed member for this long, such as 10m.")
    private @Nullable String soak;

    @Option(
            names = "--stop-after",
            paramLabel = "N",
            description = "Pause once N members have been changed and are back.")
    private @Nullable Integer stopAfter;

    public Pace pace() throws Failure {
        if (stopAfter != null && stopAfter < 1) {
            throw Failure.of(Failure.Kind.USAGE, "--stop-after takes a number from 1")
                    .help("to change nothing, use `rappel plan`");
        }
        return new Pace(
                confirm,
                soak == null ? Optional.empty() : Optional.of(OptionValues.duration("--soak", soak)),
                stopAfter == null ? OptionalInt.empty() : OptionalInt.of(stopAfter),
                false);
    }

    /** Rejects the options in a command that would ignore them. */
    public void requireAbsent(String command, String help) throws Failure {
        Pace pace = pace();
        if (pace.isSet()) {
            throw Failure.of(Failure.Kind.USAGE, pace.options().getFirst() + " does not apply to " + command)
                    .help(help);
        }
    }

    public void requireAbsentInFleet() throws Failure {
        requireAbsent("a fleet", "set its pace with --waves and --wave-soak, or run the playbook for one cluster");
    }
}
