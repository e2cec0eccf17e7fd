package dev.rappel.engine.report;

import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.secret.SecretMasker;
import dev.rappel.engine.text.TerminalCapabilities;
import dev.rappel.engine.text.WordWrap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prepares text for output by masking secrets and replacing control codes and characters that
 * cannot be displayed.
 *
 * @param terminal the capabilities of the output device
 * @param secrets the secrets to mask
 */
public record OutputSanitizer(TerminalCapabilities terminal, KnownSecrets secrets) {
    private static final Pattern LABELLED_COMMAND = Pattern.compile("( *[a-z ]+: +)(rappel .*)");
    private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\\\.|\\S)++");

    /** Sanitizes untrusted text, preserving line breaks. */
    public String text(String text) {
        return terminal.safe(plain(secrets.mask(text)));
    }

    /** Sanitizes untrusted text and joins it into one line. */
    public String line(String text) {
        return text(text.strip().replaceAll("\\s*\\R\\s*", " "));
    }

    /** Sanitizes untrusted text and colours it. */
    public String paint(TerminalCapabilities.TextStyle style, String text) {
        return terminal.paint(style, text(text));
    }

    /** Replaces Rappel's Unicode symbols with ASCII equivalents if the output cannot encode them. */
    private String plain(String text) {
        if (text.chars().allMatch(c -> c < 0x80) || terminal.canEncode("→…✓✗▸•")) {
            return text;
        }
        return text.replace("→", "->")
                .replace("…", "...")
                .replace("✓", "ok")
                .replace("✗", "x")
                .replace("▸", ">")
                .replace(SecretMasker.MASK, "******");
    }

    /** Pads with spaces to a width in terminal cells, ignoring colour codes. */
    static String pad(String text, int width) {
        return text + " ".repeat(Math.max(0, width - TerminalCapabilities.cells(uncoloured(text))));
    }

    static int width(String text) {
        return TerminalCapabilities.cells(uncoloured(text));
    }

    public static String uncoloured(String text) {
        return text.indexOf('\033') < 0 ? text : text.replaceAll("\033\\[[0-9;]*m", "");
    }

    /**
     * Returns sanitized text after a prefix. On a terminal it is wrapped at spaces, with a hanging indent. Fields,
     * which are separated by several spaces, are only split if they are longer than a line.
     *
     * @param margin the number of cells that the caller puts before each line
     */
    public List<String> wrap(int margin, String prefix, String text) {
        int available = terminal.width() - margin - width(prefix);
        List<String> words = terminal.wraps() ? unbreakableParts(text, available) : List.of(text);
        List<String> lines = WordWrap.lines(words, available, OutputSanitizer::width);
        return withPrefix(prefix, lines);
    }

    private static List<String> unbreakableParts(String text, int available) {
        return Stream.of(text.split("(?<=  )(?! )"))
                .flatMap(field -> width(field.stripTrailing()) <= available
                        ? Stream.of(field)
                        : Stream.of(field.split("(?<= )(?! )")))
                .toList();
    }

    /** Whether a line of this many cells needs no wrapping. */
    boolean fits(int cells) {
        return !terminal.wraps() || cells <= terminal.width();
    }

    /** Prefixes the first line of a block and indents the others to match. */
    static List<String> withPrefix(String prefix, List<String> block) {
        List<String> lines = new ArrayList<>();
        String lead = prefix;
        for (String line : block) {
            lines.add((lead + line).stripTrailing());
            lead = " ".repeat(width(prefix));
        }
        return lines;
    }

    /** Sanitizes a playbook's message and puts it after a prefix. A message of several lines keeps its layout. */
    List<String> message(int margin, String prefix, String message) {
        List<String> lines = text(message).stripTrailing().lines().toList();
        return withPrefix(
                prefix,
                lines.stream()
                        .flatMap(line -> wrapIndented(margin + width(prefix), line).stream())
                        .toList());
    }

    /** Wraps a line below its own indentation, so that a command in it can still be copied. */
    public List<String> wrapIndented(int margin, String line) {
        if (fits(margin + width(line))) {
            return List.of(line);
        }
        Matcher command = LABELLED_COMMAND.matcher(line);
        if (command.matches()) {
            return continued(margin, command.group(1), command.group(2));
        } else if (line.contains("rappel ") || line.contains(Remedy.AS_ROOT)) {
            return List.of(line);
        }
        String text = line.stripLeading();
        return wrap(margin, line.substring(0, line.length() - text.length()), text);
    }

    /** Breaks a command between its arguments, with a backslash as in a shell. */
    private List<String> continued(int margin, String label, String command) {
        int available = terminal.width() - margin - width(label) - " \\".length();
        List<String> lines = new ArrayList<>();
        String line = "";
        for (MatchResult word : SHELL_WORD.matcher(command).results().toList()) {
            if (!line.isEmpty() && width(line + " " + word.group()) > available) {
                lines.add(line + " \\");
                line = "";
            }
            line = line.isEmpty() ? word.group() : line + " " + word.group();
        }
        lines.add(line);
        return withPrefix(label, lines);
    }

    /** Truncates text to a width, ending it with an ellipsis. */
    public String truncate(String text, int width) {
        if (TerminalCapabilities.cells(text) <= width) {
            return text;
        }
        String end = terminal.ellipsis();
        StringBuilder cut = new StringBuilder();
        int remaining = width - end.length();
        for (int c : text.codePoints().toArray()) {
            String next = Character.toString(c);
            remaining -= TerminalCapabilities.cells(next);
            if (remaining < 0) {
                break;
            }
            cut.append(next);
        }
        return cut.toString().stripTrailing() + end;
    }

    /** Formats a duration like {@code 1.4s} or {@code 2m05s}. */
    public static String time(Duration took) {
        long seconds = took.toSeconds();
        return seconds < 60
                ? String.format(Locale.ROOT, "%.1fs", took.toMillis() / 1000.0)
                : String.format(Locale.ROOT, "%dm%02ds", seconds / 60, seconds % 60);
    }
}
