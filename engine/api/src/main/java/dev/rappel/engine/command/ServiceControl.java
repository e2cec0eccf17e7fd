package dev.rappel.engine.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes a command line that does nothing but control services or reboot, and is therefore safe to repeat. */
public final class ServiceControl {
    /** Programs that run further commands, of which {@link DisruptingCommand} finds only those that disrupt. */
    private static final Pattern INTERPRETER = Pattern.compile("(.*/)?((ba|da|a|k|z)?sh|su|eval|trap|at|batch|find)");

    /** What may accompany the control of a service in a script. */
    private static final Pattern AUXILIARY = Pattern.compile("(\\S*/)?(sleep|set|true|wait|exit)( .*)?");

    /** What controls a service without starting or interrupting it. */
    private static final Pattern NOT_DISRUPTING = Pattern.compile("(sudo )?(\\S*/)?(nginx -(t|s reload)"
            + "|systemctl( -\\S+)* (daemon-re(load|exec)|enable|disable|(un)?mask|reset-failed|status|is-\\w+)( .*)?)");

    private ServiceControl() {}

    /** @param commandLine a program and its arguments, such as a shell with its script */
    public static boolean isAllThatRuns(List<String> commandLine) {
        List<List<String>> commands = simpleCommands(commandLine).stream()
                .filter(words -> !AUXILIARY.matcher(String.join(" ", words)).matches())
                .toList();
        return !commands.isEmpty() && commands.stream().allMatch(ServiceControl::controlsService);
    }

    private static List<List<String>> simpleCommands(List<String> commandLine) {
        Optional<String> script = DisruptingCommandFinder.scriptOption(commandLine);
        if (script.isEmpty() || commandLine.stream().noneMatch(INTERPRETER.asMatchPredicate())) {
            return List.of(commandLine);
        }
        return ShellScriptParser.parse(script.get()).stream()
                .flatMap(command -> simpleCommands(command.words()).stream())
                .toList();
    }

    private static boolean controlsService(List<String> words) {
        if (NOT_DISRUPTING.matcher(String.join(" ", words)).matches()) {
            return true;
        }
        boolean hidesCommands = words.isEmpty()
                || words.getFirst().contains("$")
                || words.stream().anyMatch(INTERPRETER.asMatchPredicate())
                || DisruptingCommandFinder.scriptOption(words).isPresent();
        return !hidesCommands && !DisruptingCommand.inArguments(words, "").isEmpty();
    }
}
