package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.module.DeclaredArgument;
import dev.rappel.engine.module.DeclaredOutput;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** All that a released version offered to scripts and playbooks is still offered. */
final class ReleasedInterfaceTest {
    private static final Path RESOURCES = Path.of("src/test/resources");

    private final Set<String> offered = new TreeSet<>();

    @Test
    void the_released_interface_is_preserved() throws IOException {
        commands("rappel", Main.commandLine());
        for (Failure.Kind kind : Failure.Kind.values()) {
            offered.add("exit code of " + kind + ": " + ExitCode.of(kind).number());
        }
        Modules.installed().all().forEach(this::module);
        for (String event : Files.readAllLines(RESOURCES.resolve("roll-service/events.jsonl"))) {
            JsonNode line = new ObjectMapper().readTree(event);
            fields("event " + line.path("event").asText(), line);
        }
        assertThat(offered).containsAll(Files.readAllLines(RESOURCES.resolve("released/interface.txt")));
    }

    /** Scripts wait for these names in a run's JSON events, and a resumed run finds its tasks by them. */
    @Test
    void the_shipped_playbooks_keep_the_names_of_their_plays_and_tasks() throws IOException {
        for (String line : Files.readAllLines(RESOURCES.resolve("released/task-names.txt"))) {
            String[] fileAndName = line.split(": ", 2);
            assertThat(withTaskFiles(Path.of("../playbooks", fileAndName[0])))
                    .containsPattern("(?m)name: " + Pattern.quote(fileAndName[1]) + " *(#|$)");
        }
    }

    private static String withTaskFiles(Path file) throws IOException {
        String own = Files.readString(file);
        StringBuilder text = new StringBuilder(own);
        for (Matcher imports =
                        Pattern.compile("(?:import|include)_tasks: (\\S+)").matcher(own);
                imports.find(); ) {
            text.append(withTaskFiles(file.resolveSibling(imports.group(1))));
        }
        return text.toString();
    }

    private void commands(String name, CommandLine command) {
        offered.add(name);
        for (OptionSpec option : command.getCommandSpec().options()) {
            String value = option.arity().max() == 0 ? "" : " VALUE";
            List.of(option.names()).forEach(o -> offered.add(name + " " + o + value));
        }
        command.getSubcommands().forEach((word, below) -> commands(name + " " + word, below));
    }

    private void module(ModuleSpec<?> spec) {
        for (DeclaredArgument argument : spec.arguments()) {
            String name = "argument " + spec.name() + "." + argument.name();
            type(name, argument.type());
            if (!argument.required()) {
                offered.add(name + " may be left out");
            }
        }
        for (DeclaredOutput field : spec.result()) {
            type("result " + spec.name() + "." + field.name(), field.type());
        }
        for (DeclaredOutput fact : spec.facts()) {
            type("fact " + fact.name(), fact.type());
        }
    }

    private void type(String name, ValueType type) {
        switch (type) {
            case ValueType.Simple simple -> offered.add(name + ": " + simple);
            case ValueType.Choice(List<String> words) -> words.forEach(word -> offered.add(name + ": " + word));
            case ValueType.Items(ValueType of) -> type(name + "[]", of);
            case ValueType.Table(ValueType of) -> type(name + ".*", of);
            case ValueType.Secret(ValueType of) -> type(name + " (secret)", of);
            case ValueType.Fields fields -> fields.fields().forEach((field, of) -> type(name + "." + field, of));
        }
    }

    private void fields(String name, JsonNode node) {
        if (node.isObject()) {
            node.properties().forEach(p -> fields(name + "." + p.getKey(), p.getValue()));
        } else if (node.isArray()) {
            node.forEach(item -> fields(name + "[]", item));
        } else {
            offered.add(name);
        }
    }
}
