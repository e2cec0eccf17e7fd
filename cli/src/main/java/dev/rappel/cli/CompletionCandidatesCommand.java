package dev.rappel.cli;

import dev.rappel.cli.help.HelpPage;
import dev.rappel.cli.session.InstalledModules;
import dev.rappel.cli.session.RunHistory;
import dev.rappel.cli.session.ShippedFiles;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.cli.terminal.Streams;
import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.HostGroup;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.LocalPaths;
import dev.rappel.lab.LabFault;
import dev.rappel.lab.LabSpec;
import dev.rappel.lab.host.DiskFileSystem;
import dev.rappel.lab.process.CacheDirectory;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Prints shell completion candidates for the word at the cursor, one per line. A line containing
 * only a colon tells the shell to add file names.
 */
@Command(name = CompletionCandidatesCommand.NAME, hidden = true, description = "Completes a command line.")
final class CompletionCandidatesCommand implements Callable<Integer> {
    static final String NAME = "__complete";

    private static final String FILES = ":";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "WORD",
            arity = "1..*",
            description = "The words after `rappel`, up to and including the one at the cursor.")
    private List<String> words = List.of();

    @Override
    public Integer call() throws Failure {
        words = words.stream().map(CompletionCandidatesCommand::unquote).toList();
        PrintWriter out = Streams.out(spec);
        String prefix = words.getLast();
        candidates(Main.commandLine(), words.subList(0, words.size() - 1))
                .filter(c -> c.startsWith(prefix) || c.equals(FILES))
                .distinct()
                .forEach(out::println);
        out.flush();
        return ExitCode.DONE.number();
    }

    /** Strips quotes and expands a leading tilde, since shells pass words exactly as typed. */
    private static String unquote(String word) {
        return LocalPaths.expandHome(word.replaceAll("['\"\\\\]", ""));
    }

    /**
     * Returns the completion candidates for a command.
     *
     * @param before the words between the command name and the cursor
     */
    private Stream<String> candidates(CommandLine command, List<String> before) throws Failure {
        CommandSpec at = command.getCommandSpec();
        CommandLine subcommand =
                before.isEmpty() ? null : command.getSubcommands().get(before.getFirst());
        if (subcommand != null) {
            return candidates(subcommand, before.subList(1, before.size()));
        }
        int position = 0;
        for (int i = 0; i < before.size(); i++) {
            OptionSpec option = at.findOption(before.get(i));
            if (option != null && option.arity().max() > 0) {
                if (++i == before.size()) {
                    return values(at, option, words.getLast());
                }
            } else if (!before.get(i).startsWith("-")) {
                position++;
            }
        }
        String prefix = words.getLast();
        if (prefix.startsWith("-")) {
            return options(at, prefix);
        }
        int index = position;
        Optional<PositionalParamSpec> argument = at.positionalParameters().stream()
                .filter(p -> p.index().contains(index))
                .findFirst();
        return argument.isPresent() ? values(at, argument.get(), prefix) : commands(command);
    }

    /** Returns option names, or the option's values if the word has the form {@code --option=}. */
    private Stream<String> options(CommandSpec command, String prefix) throws Failure {
        int equalsIndex = prefix.indexOf('=');
        OptionSpec named = equalsIndex < 0 ? null : command.findOption(prefix.substring(0, equalsIndex));
        if (named == null) {
            return command.options().stream().filter(o -> !o.hidden()).flatMap(o -> Arrays.stream(o.names()));
        }
        String before = prefix.substring(0, equalsIndex + 1);
        return values(command, named, prefix.substring(equalsIndex + 1))
                .map(value -> value.equals(FILES) ? value : before + value);
    }

    private static Stream<String> commands(CommandLine command) {
        return HelpPage.subcommands(command.getCommandSpec()).map(CommandSpec::name);
    }

    /**
     * Returns the completion candidates for the value of an option or parameter.
     *
     * @param prefix the part of the value typed so far
     */
    private Stream<String> values(CommandSpec command, ArgSpec argument, String prefix) throws Failure {
        String label = argument.paramLabel();
        return switch (command.name() + " " + label) {
            case "check FILE", "plan PLAYBOOK", "rehearse PLAYBOOK", "run PLAN|PLAYBOOK" ->
                Stream.concat(names(ShippedFiles.installed().playbooks()), Stream.of(FILES));
            case "playbooks NAME" ->
                Stream.concat(
                        names(ShippedFiles.installed().playbooks()),
                        names(ShippedFiles.installed().examples()));
            case "modules NAME" ->
                words.contains("--ansible")
                        ? InstalledModules.get().ansibleModules().keySet().stream()
                        : InstalledModules.get().names().stream();
            case "guards NAME|PATH" ->
                Stream.concat(InstalledModules.get().guardFiles().bundledNames().stream(), Stream.of(FILES));
            case "exec MODULE" -> InstalledModules.get().ansibleModules().keySet().stream();
            case "inventory NAME" -> names(inventory().hosts(), Host::name);
            case "inventory GROUP" -> names(inventory().groups(), HostGroup::name);
            case "up TYPE" -> Stream.of(DiskFileSystem.values()).map(DiskFileSystem::type);
            case "help COMMAND" -> commands(Main.commandLine());
            default ->
                switch (label) {
                    case "PATTERN" -> pattern(prefix);
                    case "RUN" ->
                        names(
                                RunHistory.ofThisUser().recent(),
                                entry -> entry.run().name());
                    case "HOST" -> names(lab().hosts(), Host::name);
                    case "FAULT" -> names(LabFault.NAMES, fault -> fault.split(" ", 2)[0]);
                    default -> label.matches(".*(FILE|DIR|INVENTORY).*") ? Stream.of(FILES) : Stream.empty();
                };
        };
    }

    private static Stream<String> names(List<ShippedFiles.Item> items) {
        return names(items, ShippedFiles.Item::name);
    }

    private static <T> Stream<String> names(Collection<T> items, Function<T, String> name) {
        return items.stream().map(name);
    }

    /** Completes the last group or host in a pattern such as {@code web,!h1}. */
    private Stream<String> pattern(String prefix) {
        Inventory inventory = inventory();
        String before = prefix.replaceFirst("[^,:!&]*$", "");
        return Stream.concat(names(inventory.groups(), HostGroup::name), names(inventory.hosts(), Host::name))
                .map(name -> before + name);
    }

    /** Reads the inventory passed with {@code -i} before the cursor. */
    private Inventory inventory() {
        return InventoryReader.read(optionValues("-i", "--inventory"), new DiagnosticCollector());
    }

    /** Reads the inventory of the lab named before the cursor. */
    private Inventory lab() {
        Path labs = CacheDirectory.ofThisUser().labs();
        List<String> named = optionValues("--name");
        Path lab = labs.resolve(named.isEmpty() ? LabSpec.DEFAULT_NAME : named.getLast());
        return InventoryReader.read(List.of(lab.resolve("inventory.yml").toString()), new DiagnosticCollector());
    }

    /** Returns the values passed to an option before the cursor. */
    private List<String> optionValues(String... names) {
        List<String> values = new ArrayList<>();
        for (int i = 0; i < words.size() - 1; i++) {
            String[] parts = words.get(i).split("=", 2);
            if (List.of(names).contains(parts[0])) {
                values.add(parts.length == 2 ? parts[1] : words.get(i + 1));
            }
        }
        return values;
    }
}
