package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.help.HelpPage;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

final class HelpTest {
    private static final Pattern ARGUMENT = Pattern.compile("'[^']*'|\\S+");

    private final List<CommandSpec> commands = withSubcommands(
                    Main.commandLine().getCommandSpec())
            .filter(command -> !command.helpCommand())
            .toList();

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(Stream.of(command), HelpPage.subcommands(command).flatMap(HelpTest::withSubcommands));
    }

    @Test
    void every_command_has_examples_that_parse() {
        for (CommandSpec command : commands) {
            List<String> examples = HelpPage.of(command).examples().stream()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
            assertThat(examples).as(command.qualifiedName()).isNotEmpty();
            for (String example : examples) {
                String[] arguments = ARGUMENT.matcher(example)
                        .results()
                        .map(argument -> argument.group().replace("'", ""))
                        .skip(1)
                        .takeWhile(argument -> !argument.equals(">"))
                        .toArray(String[]::new);
                assertThat(Main.commandLine(arguments).parseArgs(arguments).asCommandLineList())
                        .as(example)
                        .extracting(parsed -> parsed.getCommandSpec().qualifiedName())
                        .contains(command.qualifiedName());
            }
        }
    }

    @Test
    void every_page_fits_80_columns_lists_all_options_and_splits_no_word() {
        for (CommandSpec command : commands) {
            String text = help(command.qualifiedName());
            HelpPage page = HelpPage.of(command);

            assertThat(text.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
            assertThat(page.description().getFirst()).endsWith(".");
            command.options().forEach(option -> assertThat(text).contains(option.names()));
            page.sections().stream()
                    .flatMap(section -> section.items().stream())
                    .forEach(item -> assertThat(text.replaceAll("\\s+", " "))
                            .contains(item.text().split("…", 2)[0]));
        }
    }

    @Test
    void options_are_grouped() {
        assertThat(help("rappel run"))
                .startsWith("Usage: rappel run [OPTIONS] PLAN|PLAYBOOK...\n")
                .containsSubsequence(
                        "\nConnection options:",
                        "--ask-pass",
                        "\nVault options:",
                        "--vault-id",
                        "\nFleet options:",
                        "--waves",
                        "1,100%)",
                        "\nOutput options:",
                        "--json",
                        "\nExit codes:");
    }

    private static String help(String command) {
        StringWriter out = new StringWriter();
        String[] arguments = Stream.of((command + " --help").split(" ")).skip(1).toArray(String[]::new);
        assertThat(Main.commandLine(arguments).setOut(new PrintWriter(out)).execute(arguments))
                .isZero();
        return out.toString();
    }
}
