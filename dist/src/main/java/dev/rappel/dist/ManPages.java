package dev.rappel.dist;

import dev.rappel.cli.Main;
import dev.rappel.cli.help.HelpPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/** Renders the {@link HelpPage} of each command as a man(7) page. */
final class ManPages {
    private static final Pattern LEADING = Pattern.compile("(?m)^([.'])");

    private final StringBuilder page = new StringBuilder();

    private ManPages() {}

    static void write(Path directory) throws IOException {
        Files.createDirectories(directory);
        write(Main.commandLine().getCommandSpec(), directory);
    }

    private static void write(CommandSpec command, Path directory) throws IOException {
        Files.writeString(directory.resolve(name(command) + ".1"), new ManPages().of(command));
        for (CommandSpec subcommand : HelpPage.subcommands(command).toList()) {
            write(subcommand, directory);
        }
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName("-");
    }

    private String of(CommandSpec command) {
        HelpPage help = HelpPage.of(command);
        page.append(".TH ").append(name(command).toUpperCase(Locale.ROOT)).append(" 1\n");
        filled("NAME", List.of(name(command) + " - " + help.description().getFirst()));
        filled("SYNOPSIS", List.of(help.synopsis()));
        filled("DESCRIPTION", help.description());
        for (HelpPage.Section section : help.sections()) {
            heading(section.title().toUpperCase(Locale.ROOT));
            for (HelpPage.Item item : section.items()) {
                page.append(".TP\n\\fB").append(escaped(item.term())).append("\\fR\n");
                text(item.text());
            }
        }
        preformatted("EXAMPLES", help.examples());
        preformatted("NOTES", help.notes());
        filled(
                "SEE ALSO",
                HelpPage.subcommands(command)
                        .map(subcommand -> name(subcommand) + "(1)")
                        .toList());
        return page.toString();
    }

    private void filled(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            heading(title);
            lines.forEach(this::text);
        }
    }

    private void preformatted(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            heading(title);
            page.append(".nf\n");
            lines.forEach(this::text);
            page.append(".fi\n");
        }
    }

    private void heading(String title) {
        page.append(".SH ").append(title).append('\n');
    }

    private void text(String line) {
        page.append(escaped(line)).append('\n');
    }

    private static String escaped(String text) {
        return LEADING.matcher(text.replace("\\", "\\e").replace("-", "\\-")).replaceAll("\\\\&$1");
    }
}
