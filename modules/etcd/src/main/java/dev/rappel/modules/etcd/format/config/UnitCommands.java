package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The commands of a systemd unit, with the specifiers and variables expanded as systemd does. */
final class UnitCommands {
    private static final Set<String> SHELLS = Set.of("sh", "bash", "dash");

    private final ConfigSources source;
    private final List<ParsedUnitFile> units;
    private final UnitEnvironment environment;

    /** A directive and the file that has it. */
    record Line(ParsedUnitFile unit, ParsedUnitFile.Directive directive) {}

    UnitCommands(ConfigSources source) {
        this.source = source;
        units = source.unitFiles().stream()
                .map(file -> ParsedUnitFile.of(file.path(), file.text()))
                .toList();
        environment = UnitEnvironment.of(source, units);
    }

    UnitEnvironment environment() {
        return environment;
    }

    /** Returns the directives with a key that are in effect: an empty one resets those before it. */
    List<Line> lines(String section, String key) {
        List<Line> lines = new ArrayList<>();
        for (ParsedUnitFile unit : units) {
            for (ParsedUnitFile.Directive directive : unit.directives(section, key)) {
                if (directive.isEmpty(unit.text())) {
                    lines.clear();
                } else {
                    lines.add(new Line(unit, directive));
                }
            }
        }
        return lines;
    }

    /** Returns the arguments in all directives with a key. */
    List<CommandWord> words(String section, String key) {
        return lines(section, key).stream()
                .flatMap(line -> words(line).stream())
                .toList();
    }

    List<CommandWord> words(Line line) {
        Map<String, String> values = environment.values();
        List<CommandWord> words = new ArrayList<>();
        for (UnitWord word : line.unit.words(line.directive)) {
            Optional<String> variable = SpecifierExpansion.variable(word);
            if (variable.isPresent()) {
                environment.last(variable.get()).map(UnitCommands::split).ifPresent(words::addAll);
            } else {
                String value = SpecifierExpansion.variables(
                        SpecifierExpansion.specifiers(word.value(), source.specifiers()), values);
                words.add(CommandWord.at(value, line.unit.path(), line.unit.text(), word));
            }
        }
        return words;
    }

    /** Returns the commands that {@code ExecStart} runs, itself or through a shell. */
    Stream<WrapperScript.Command> started() {
        return lines("Service", "ExecStart").stream()
                .map(this::words)
                .filter(words -> !words.isEmpty())
                .flatMap(words -> commands(words).stream());
    }

    private List<WrapperScript.Command> commands(List<CommandWord> words) {
        Map<String, String> files = source.containerFiles();
        boolean shell = SHELLS.contains(executable(words).baseName()) && words.size() > 1;
        if (shell && words.size() > 2 && words.get(1).value().matches("-[a-z]*c")) {
            return WrapperScript.commands("", words.get(2).value(), List.of(), environment, files).stream()
                    .flatMap(command -> intoScript(command).stream())
                    .toList();
        }
        String name = shell ? words.get(1).value() : executable(words).value();
        String path = source.links().getOrDefault(name, name);
        // On some hosts, docker is a script that runs Podman.
        return source.isScript(name)
                        && !ContainerDefinition.ENGINES.contains(
                                executable(words).baseName())
                ? WrapperScript.commands(
                        path,
                        files.getOrDefault(path, ""),
                        words.subList(shell ? 2 : 1, words.size()),
                        environment,
                        files)
                : List.of(new WrapperScript.Command(words, environment));
    }

    /** Returns the commands of the script that a shell's command starts, or else that command. */
    private List<WrapperScript.Command> intoScript(WrapperScript.Command command) {
        List<CommandWord> words = command.words();
        if (words.isEmpty()
                || ContainerDefinition.ENGINES.contains(words.getFirst().baseName())) {
            return List.of(command);
        }
        String name = words.getFirst().value();
        String path = source.links().getOrDefault(name, name);
        String text = source.isScript(name) ? source.containerFiles().getOrDefault(path, "") : "";
        return text.isEmpty()
                ? List.of(command)
                : WrapperScript.commands(
                        path, text, words.subList(1, words.size()), command.environment(), source.containerFiles());
    }

    /** Returns the first argument without systemd's prefixes. */
    static CommandWord executable(List<CommandWord> words) {
        return CommandWord.of(words.getFirst().value().replaceFirst("^[-@:+!]+", ""));
    }

    /**
     * Splits a variable's value by systemd's quoting rules. The arguments can be edited only if the raw text in the
     * file splits into the same ones.
     */
    static List<CommandWord> split(UnitEnvironment.Assigned variable) {
        List<String> values =
                values(UnitWordSplitter.of(variable.value(), 0, variable.value().length()));
        return variable.place()
                .valueText()
                .filter(written -> values(written.words()).equals(values))
                .map(written -> written.words().stream()
                        .map(word -> new CommandWord(
                                word.value(),
                                Optional.of(
                                        new CommandWord.Origin(variable.place().path(), written.text(), word, true))))
                        .toList())
                .orElseGet(() -> values.stream().map(CommandWord::of).toList());
    }

    private static List<String> values(List<UnitWord> words) {
        return words.stream().map(UnitWord::value).toList();
    }
}
