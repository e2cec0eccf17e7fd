package dev.rappel.engine.command;

import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.UnitController;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A command that a task runs.
 *
 * @param arguments the program and its arguments
 * @param input its standard input
 * @param directory its working directory; an empty string if it is unknown
 */
public record UserCommand(List<String> arguments, String input, String directory, Map<String, String> environment) {
    private static final Pattern DAEMONIZER = Pattern.compile(
            "(?<![\\w.-])(?:nohup|setsid|disown|daemonize|screen\\s+-d\\w*|tmux\\s+new\\S*)(?![\\w./-])");

    public UserCommand {
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
    }

    /** A module that runs the user's commands. */
    public interface Source<A extends Record, S> extends UnitController<A, S> {
        /** Returns the commands that a call runs. Does not contact a host. */
        List<UserCommand> userCommands(ModuleCall<A> call);
    }

    public static UserCommand ofScript(String script, String directory, Map<String, String> environment) {
        return new UserCommand(List.of("sh", "-c", script), "", directory, environment);
    }

    /** Whether its text shows a process that it does not wait for. A program that daemonizes itself goes unnoticed. */
    public boolean startsBackgroundProcess() {
        int option = arguments.indexOf("-c");
        if (option < 1
                || option + 1 == arguments.size()
                || !arguments.get(option - 1).endsWith("sh")) {
            return detaches(arguments);
        }
        boolean awaited = false;
        for (ShellScriptParser.Command command :
                ShellScriptParser.parse(arguments.get(option + 1)).reversed()) {
            awaited |= command.words().getFirst().equals("wait");
            if ((command.isBackground() && !awaited)
                    || new UserCommand(command.words(), "", directory, environment).startsBackgroundProcess()) {
                return true;
            }
        }
        return false;
    }

    /** Whether its text shows a process that is meant to outlive the login. */
    public boolean startsDaemon() {
        return startsBackgroundProcess()
                && DAEMONIZER.matcher(String.join(" ", arguments)).find();
    }

    private static boolean detaches(List<String> arguments) {
        return !arguments.isEmpty() && arguments.getFirst().matches("(.*/)?(setsid|daemonize|screen|tmux)");
    }

    public List<DisruptingCommand> disruptingCommands() {
        return DisruptingCommand.inArguments(arguments, input);
    }
}
