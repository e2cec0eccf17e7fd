package dev.rappel.cli;

import dev.rappel.cli.help.HelpText;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.text.DidYouMean;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports a command line that cannot be parsed. */
final class UsageError {
    private UsageError() {}

    /** Prints the error and a hint, and returns the exit code. */
    static int report(ParameterException e, List<String> arguments) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = Streams.err(command.getCommandSpec());
        List<String> unmatched =
                e instanceof UnmatchedArgumentException rejected ? rejected.getUnmatched() : helpTopic(command);
        Optional<String> intended = command.getParent() == null && e instanceof UnmatchedArgumentException
                ? new IntendedCommand(command, arguments).hint()
                : Optional.empty();
        Optional<String> word = unmatched.stream().findFirst().filter(first -> !first.startsWith("-"));
        String noun = command.getSubcommands().isEmpty() ? "unexpected argument" : "unknown command";
        String message = intended.isPresent()
                ? "the first argument must be a command"
                : Optional.ofNullable(e.getMessage()).orElse("invalid arguments");
        err.println(
                "rappel: " + word.map(wrong -> noun + " `" + wrong + "`").orElse(message.replaceFirst("^Error: ", "")));
        List<String> hints = intended.or(() -> word.flatMap(wrong -> DidYouMean.question(wrong, subcommands(command))))
                .map(List::of)
                .orElseGet(() -> AnsibleOptionHints.hintsFor(command.getCommandName(), unmatched));
        if (hints.isEmpty() && word.isEmpty()) {
            UnmatchedArgumentException.printSuggestions(e, err);
        }
        hints.forEach(hint -> err.println("  help: " + hint));
        if (hints.isEmpty()) {
            err.println("  help: " + command.getCommandSpec().qualifiedName() + " --help");
            if (!command.getSubcommands().isEmpty() && unmatched.stream().noneMatch(first -> first.startsWith("-"))) {
                err.print(HelpText.commands(command.getCommandSpec()));
            }
        }
        err.flush();
        return ExitCode.USAGE.number();
    }

    /** Returns the argument of {@code rappel help}, which picocli reports as an error of the parent command. */
    private static List<String> helpTopic(CommandLine command) {
        return Optional.ofNullable(command.getParseResult())
                .map(ParseResult::subcommand)
                .filter(parsed -> parsed.commandSpec().helpCommand() && parsed.hasMatchedPositional(0))
                .map(parsed -> parsed.matchedPositional(0).stringValues())
                .orElse(List.of());
    }

    private static List<String> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream()
                .filter(subcommand ->
                        !subcommand.getCommandSpec().usageMessage().hidden())
                .map(CommandLine::getCommandName)
                .toList();
    }
}
