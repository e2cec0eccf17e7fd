package dev.rappel.engine.command;

import java.util.List;
import java.util.Optional;

/**
 * A command, found in a user's command line, that starts or interrupts a unit or the host. Only the text is examined,
 * so what another program does in turn stays unknown.
 *
 * @param unit the unit as written; empty if the command does not name one literally, so that it may affect any
 * @param rebootsAtOnce whether it is a {@link Action#SHUTDOWN} that is due now, and after which the host comes back
 * @param kill the processes that it signals or stops, if it addresses processes or containers
 */
public record DisruptingCommand(
        Action action, Optional<String> unit, Timing timing, boolean rebootsAtOnce, Optional<Kill> kill) {
    DisruptingCommand(Action action, Optional<String> unit) {
        this(action, unit, Timing.FOREGROUND, false, Optional.empty());
    }

    DisruptingCommand(Action action, Optional<String> unit, Kill kill) {
        this(action, unit, Timing.FOREGROUND, false, Optional.of(kill));
    }

    /** When the command takes effect, from the earliest to the latest. */
    public enum Timing {
        /** Before the command line returns. */
        FOREGROUND,
        /** systemd has its job when the command line returns, as after {@code --no-block}. */
        QUEUED,
        /** It starts at once, but the command line does not wait for it. */
        BACKGROUND,
        /** At a time that nothing on the host shows: after a timer, or after other work in the background. */
        DELAYED
    }

    /** What the command does. */
    public enum Action {
        /** Starts the unit, which interrupts nothing. */
        START,
        STOP,
        RESTART,
        /** Reloads the unit. That can kill a process that does not handle the signal. */
        RELOAD,
        /** Signals or stops processes, or containers or units that the text does not name. */
        KILL,
        /** Stops, restarts or removes the container that is named in place of a unit. */
        CONTAINER,
        /** Reboots or powers off the host. */
        SHUTDOWN
    }

    /** Finds the commands in a shell script, in order. */
    public static List<DisruptingCommand> inScript(String script) {
        return DisruptingCommandFinder.inScript(script);
    }

    /** Finds the commands in a program's arguments and standard input, in order. */
    public static List<DisruptingCommand> inArguments(List<String> commandLine, String input) {
        return DisruptingCommandFinder.inArguments(commandLine, List.of(input));
    }

    /** Returns when each program runs that is not recognized, and may therefore cause a declared interruption. */
    public static List<Timing> timingOfOtherPrograms(List<String> commandLine, String input) {
        return DisruptingCommandFinder.otherPrograms(commandLine, List.of(input));
    }

    /** Finds the commands in the YAML source of a command or an argument list, whose templates are not rendered. */
    public static List<DisruptingCommand> inSource(String source) {
        return inScript(scriptOf(source));
    }

    /** Converts such a source to a script, in which each template is a shell variable. */
    public static String scriptOf(String source) {
        String text = source.replaceAll("\\{\\{.*?}}", "\\$value");
        // Removes the YAML syntax of a list, or the quotes of a scalar.
        return text.matches("(?s)(\\[[^ ]|- ).*")
                ? text.replaceAll("(?m)^\\s*- |[\\[\\],\"'\\n]", " ")
                : text.replaceFirst("(?s)^([\"'])(.*)\\1$", "$2");
    }

    /** Returns the systemd unit, if the command names one. */
    public Optional<String> systemdUnit() {
        return unit.filter(_ -> action != Action.CONTAINER);
    }

    public boolean interrupts() {
        return action != Action.START;
    }

    /** Whether it may take effect after the command line has returned. */
    public boolean detached() {
        return timing != Timing.FOREGROUND;
    }

    /** Returns this command as it runs behind something that takes effect at that time. */
    public DisruptingCommand noEarlierThan(Timing earliest) {
        return earliest.compareTo(timing) > 0 ? new DisruptingCommand(action, unit, earliest, false, kill) : this;
    }
}
