package dev.rappel.cli.help;

import com.google.common.base.Strings;
import dev.rappel.cli.terminal.OutputCapabilities;
import dev.rappel.engine.report.OutputSanitizer;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.text.TerminalCapabilities.TextStyle;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Renders {@code --help}. Unlike picocli's renderer, it wraps only at spaces, so that paths stay whole. */
public final class HelpText {
    private static final int DEFAULT_WIDTH = 80;
    private static final int MAX_WIDTH = 100;

    /** A longer term gets a line of its own. */
    private static final int MAX_TERM_WIDTH = 25;

    private static final String INDENT = "  ";

    private final OutputSanitizer style;
    private final List<String> lines = new ArrayList<>();

    private HelpText(OutputSanitizer style) {
        this.style = style;
    }

    public static String render(Help help) {
        return on(OutputCapabilities.out(new KnownSecrets())).render(HelpPage.of(help.commandSpec()));
    }

    /** Renders only the list of a command's subcommands, for standard error. */
    public static String commands(CommandSpec command) {
        HelpText text = on(OutputCapabilities.err(new KnownSecrets()));
        text.section(HelpPage.commands(command));
        return String.join("\n", text.lines) + "\n";
    }

    private static HelpText on(OutputSanitizer stream) {
        TerminalCapabilities terminal = stream.terminal();
        int width = terminal.wraps() ? Math.min(terminal.width(), MAX_WIDTH) : DEFAULT_WIDTH;
        return new HelpText(new OutputSanitizer(
                new TerminalCapabilities(terminal.colour(), terminal.charset(), width, true), stream.secrets()));
    }

    private String render(HelpPage page) {
        wrap("Usage: ", page.synopsis());
        for (String paragraph : page.description()) {
            lines.add("");
            wrap("", paragraph);
        }
        if (!page.examples().isEmpty()) {
            heading("Examples");
            page.examples().forEach(line -> lines.add(INDENT + style.text(line)));
        }
        page.sections().forEach(this::section);
        if (!page.notes().isEmpty()) {
            lines.add("");
            page.notes().forEach(line -> lines.add(style.text(line)));
        }
        return String.join("\n", lines) + "\n";
    }

    private void section(HelpPage.Section section) {
        heading(section.title());
        int termWidth = section.items().stream()
                .mapToInt(item -> Math.min(style.text(item.term()).length(), MAX_TERM_WIDTH))
                .max()
                .orElse(0);
        for (HelpPage.Item item : section.items()) {
            String term = style.text(item.term());
            if (term.length() > termWidth) {
                lines.add(INDENT + term);
                term = "";
            }
            wrap(INDENT + Strings.padEnd(term, termWidth, ' ') + INDENT, item.text());
        }
    }

    private void heading(String title) {
        lines.add("");
        lines.add(style.paint(TextStyle.BOLD, title + ":"));
    }

    private void wrap(String prefix, String text) {
        lines.addAll(style.wrap(0, prefix, style.line(text)));
    }
}
