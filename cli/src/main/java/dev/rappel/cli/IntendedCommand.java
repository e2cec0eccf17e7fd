package dev.rappel.cli;

import dev.rappel.cli.command.PlaybookFinder;
import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.text.SecretNames;
import dev.rappel.engine.text.syntax.ShellWords;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the command that was meant by a command line that does not start with one, as Ansible's command lines do not. */
final class IntendedCommand {
    /** Commands of other tools, and ours for the same job. */
    private static final Map<String, String> SYNONYMS = Map.of(
            "apply",
            "run",
            "playbook",
            "run",
            "ansible-playbook",
            "run",
            "ansible",
            "exec",
            "ansible-inventory",
            "inventory");

    private static final Set<String> TASK_OPTIONS = Set.of("-m", "--module-name", "-a", "--args");

    private final CommandLine root;
    private final List<String> arguments;

    /** The positions of the arguments that are neither options nor their values. */
    private final List<Integer> operands = new ArrayList<>();

    private boolean hasTask;

    /** @param root the parser, with all its subcommands */
    IntendedCommand(CommandLine root, List<String> given) {
        this.root = root;
        this.arguments = new ArrayList<>(given);
        for (int i = 0; i < given.size(); i++) {
            String argument = given.get(i);
            if (!argument.matches("(?s)-.+")) {
                operands.add(i);
                continue;
            }
            String option = argument.startsWith("--") ? argument.split("=", 2)[0] : argument.substring(0, 2);
            hasTask |= TASK_OPTIONS.contains(option);
            if (!option.equals(argument)) {
                String prefix = argument.startsWith("--") ? option + "=" : option;
                arguments.set(i, prefix + masked(option, argument.substring(prefix.length())));
            } else if (takesValue(option) && ++i < given.size()) {
                arguments.set(i, masked(option, given.get(i)));
            }
        }
    }

    private boolean takesValue(String option) {
        return Stream.of("run", "exec")
                .map(root.getSubcommands()::get)
                .filter(Objects::nonNull)
                .map(command -> command.getCommandSpec().findOption(option))
                .filter(Objects::nonNull)
                .map(OptionSpec::arity)
                .anyMatch(arity -> arity.min() > 0);
    }

    /** The hint may end up in a log. Only the playbook could tell which variables are secret. */
    private static String masked(String option, String value) {
        boolean maybeSecret = switch (option) {
            case "-e", "--extra-vars" -> !value.strip().startsWith("@");
            case "-a", "--args" -> Arrays.stream(value.split("\\W+")).anyMatch(SecretNames::matches);
            default -> false;
        };
        return maybeSecret ? SecretMasker.MASK : value;
    }

    /** Returns the help that names the complete command. */
    Optional<String> hint() {
        return commandLine()
                .map(words -> "did you mean `rappel " + ShellWords.join(words) + "`?"
                        + (words.stream().anyMatch(word -> word.endsWith(SecretMasker.MASK))
                                ? " Fill in the masked values"
                                : ""));
    }

    private Optional<List<String>> commandLine() {
        if (operands.isEmpty()) {
            return Optional.empty();
        }
        int position = operands.getFirst();
        String first = arguments.get(position);
        List<String> rest = new ArrayList<>(arguments);
        rest.remove(position);
        if (position > 0 && root.getSubcommands().containsKey(first)) {
            return Optional.of(prepend(rest, first));
        } else if (hasTask && operands.size() == 1) {
            return Optional.of(prepend(arguments, "exec"));
        } else if (SYNONYMS.containsKey(first) && !rest.isEmpty()) {
            return Optional.of(prepend(rest, SYNONYMS.get(first)));
        } else if (isPlaybookOrPlan(first)) {
            return Optional.of(prepend(arguments, "run"));
        } else if (operands.size() == 1 && rest.remove("--list-hosts")) {
            return Optional.of(prepend(rest, "inventory", "--list-hosts", first));
        }
        return Optional.empty();
    }

    private static boolean isPlaybookOrPlan(String argument) {
        try {
            return argument.matches(".*\\.(ya?ml|json)")
                    || Files.isRegularFile(new PlaybookFinder(ShippedFiles.installed()).convert(argument));
        } catch (CommandLine.TypeConversionException notAPath) {
            return false;
        }
    }

    private static List<String> prepend(List<String> rest, String... first) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }
}
