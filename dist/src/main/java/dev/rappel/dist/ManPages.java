package dev.rappel.dist;

import dev.rappel.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates a man(7) page for each command from its help text. */
final class ManPages {
    private static final Pattern LEADING = Pattern.compile("(?m)^([.'])");
    private static final int WIDTH = 1000;

    private final StringBuilder page = new StringBuilder();

    private ManPages() {}

    static void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        write(Main.commandLine(), directory);
    }

    private static void write(CommandLine command, Path directory) throws IOException {
        CommandSpec spec = command.getCommandSpec();
        if (spec.usageMessage().hidden()) {
            return;
        }
        Files.writeString(directory.resolve(name(spec) + ".1"), new ManPages().of(command));
        for (CommandLine subcommand : command.getSubcommands().values()) {
            write(subcommand, directory);
        }
    }

    private static String name(CommandSpec spec) {
        return spec.qualifiedName("-");
    }

    private String of(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        List<String> description = List.of(spec.usageMessage().description());
        page.append(".TH ").append(name(spec).toUpperCase(Locale.ROOT)).append(" 1\n");
        section("NAME");
        text(name(spec) + " - " + description.getFirst());
        section("SYNOPSIS");
        spec.usageMessage().width(WIDTH);
        text(new Help(spec, Help.Ansi.OFF).synopsis(0).strip());
        section("DESCRIPTION");
        description.forEach(this::text);
        if (!spec.positionalParameters().isEmpty()) {
            section("ARGUMENTS");
            spec.positionalParameters().stream().filter(p -> !p.hidden()).forEach(p -> item(p.paramLabel(), p));
        }
        section("OPTIONS");
        spec.options().stream().filter(o -> !o.hidden()).forEach(o -> item(label(o), o));
        if (!command.getSubcommands().isEmpty()) {
            section("COMMANDS");
            command.getSubcommands().values().forEach(c -> subcommandItem(c.getCommandSpec()));
        }
        List<String> notes = Arrays.stream(spec.usageMessage().footer())
                .filter(l -> !l.isBlank())
                .toList();
        if (!notes.isEmpty()) {
            section("NOTES");
            // No filling: some lines have columns.
            page.append(".nf\n");
            notes.forEach(this::text);
            page.append(".fi\n");
        }
        Map<String, String> codes = spec.usageMessage().exitCodeList();
        if (!codes.isEmpty()) {
            section("EXIT STATUS");
            codes.forEach((code, meaning) -> item(code.strip(), List.of(meaning)));
        }
        return page.toString();
    }

    private void subcommandItem(CommandSpec spec) {
        if (!spec.usageMessage().hidden()) {
            item(name(spec) + "(1)", List.of(spec.usageMessage().description()[0]));
        }
    }

    private static String label(OptionSpec option) {
        String names = String.join(", ", option.names());
        return option.arity().max() == 0 ? names : names + " " + option.paramLabel();
    }

    private void item(String label, ArgSpec argument) {
        item(label, List.of(argument.description()));
    }

    private void item(String label, List<String> description) {
        page.append(".TP\n\\fB").append(escaped(label)).append("\\fR\n");
        description.forEach(this::text);
    }

    private void section(String title) {
        page.append(".SH ").append(title).append('\n');
    }

    private void text(String line) {
        page.append(escaped(line)).append('\n');
    }

    private static String escaped(String text) {
        // picocli's own strings start with %n.
        String plain = text.replace("%n", "").replace("\\", "\\e").replace("-", "\\-");
        return LEADING.matcher(plain).replaceAll("\\\\&$1");
    }
}
