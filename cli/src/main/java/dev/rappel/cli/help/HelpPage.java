package dev.rappel.cli.help;

import dev.rappel.cli.help.OptionGroup.Heading;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The help of one command, derived from the declarations that also drive parsing and completion.
 *
 * @param description paragraphs, of which the first is the summary
 * @param notes preformatted lines
 */
public record HelpPage(
        String synopsis, List<String> description, List<Section> sections, List<String> examples, List<String> notes) {
    /** A list of commands, arguments, options or exit codes. */
    public record Section(String title, List<Item> items) {}

    /** A term and its explanation. */
    public record Item(String term, String text) {}

    public static HelpPage of(CommandSpec command) {
        List<Section> sections = new ArrayList<>();
        sections.add(commands(command));
        sections.add(new Section(
                "Arguments",
                command.positionalParameters().stream()
                        .map(parameter -> item(parameter.paramLabel(), parameter))
                        .toList()));
        for (Heading heading : Heading.values()) {
            sections.add(new Section(
                    heading.title,
                    command.options().stream()
                            .filter(option -> !option.hidden() && heading(option) == heading)
                            .sorted(Comparator.comparing(option -> option.usageHelp() || option.versionHelp()))
                            .map(option -> item(String.join(", ", option.names()) + value(option), option))
                            .toList()));
        }
        sections.add(new Section(
                "Exit codes",
                command.usageMessage().exitCodeList().entrySet().stream()
                        .map(code -> new Item(code.getKey().strip(), code.getValue()))
                        .toList()));
        sections.removeIf(section -> section.items().isEmpty());
        Examples examples = command.userObject().getClass().getAnnotation(Examples.class);
        return new HelpPage(
                synopsis(command),
                description(command),
                List.copyOf(sections),
                examples == null ? List.of() : examples.value().lines().toList(),
                List.of(command.usageMessage().footer()));
    }

    static Section commands(CommandSpec command) {
        return new Section(
                "Commands",
                subcommands(command)
                        .map(subcommand -> new Item(
                                subcommand.name(), description(subcommand).getFirst()))
                        .toList());
    }

    /** Returns the subcommands that have a help page. */
    public static Stream<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(subcommand -> !subcommand.usageMessage().hidden());
    }

    private static List<String> description(CommandSpec command) {
        // picocli's own help command has its summary in the header, and format specifiers in its texts.
        return Stream.of(command.usageMessage().header(), command.usageMessage().description())
                .flatMap(Stream::of)
                .map(paragraph -> paragraph.replace("%n", ""))
                .toList();
    }

    private static String synopsis(CommandSpec command) {
        return Stream.of(
                        Stream.of(command.qualifiedName(), "[OPTIONS]"),
                        command.options().stream()
                                .filter(option -> option.required() && option.group() == null)
                                .map(option -> option.shortestName() + value(option)),
                        command.argGroups().stream()
                                .map(group -> group.synopsis().replace('=', ' ').replace("[ ", " [")),
                        command.positionalParameters().stream().map(HelpPage::synopsis),
                        subcommands(command).limit(1).map(_ -> "COMMAND"))
                .flatMap(words -> words)
                .collect(Collectors.joining(" "));
    }

    private static String synopsis(PositionalParamSpec parameter) {
        String label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
        return parameter.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static String value(OptionSpec option) {
        if (option.arity().max() == 0) {
            return "";
        }
        return option.arity().min() == 0 ? " [" + option.paramLabel() + "]" : " " + option.paramLabel();
    }

    private static Heading heading(OptionSpec option) {
        return option.userObject() instanceof Field field
                ? Optional.ofNullable(field.getAnnotation(OptionGroup.class))
                        .or(() -> Optional.ofNullable(field.getDeclaringClass().getAnnotation(OptionGroup.class)))
                        .map(OptionGroup::value)
                        .orElse(Heading.GENERAL)
                : Heading.GENERAL;
    }

    private static Item item(String term, ArgSpec argument) {
        return new Item(term, String.join(" ", argument.description()));
    }
}
