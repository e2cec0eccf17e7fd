package dev.rappel.cli.terminal;

import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The one exit for text: whatever Rappel prints is masked and has its control characters escaped here. Views do both
 * earlier as well, because they measure and cut text. {@link #println} prints exactly one line, so that a line break in a
 * name cannot start another.
 */
public final class SafeWriter extends PrintWriter {
    private static final String ERASE_LINE = "\r\033[K";
    private static final Pattern COLOUR_OR_TAB = Pattern.compile("\033\\[[0-9;]*m|\t");

    /** The constants of the JSON output, which stay as they are even if a secret is the same word. */
    private static final Pattern IDENTIFIER = Pattern.compile("[a-z_]+");

    /** Starts with the one that masks what is secret by its form alone. */
    private final Set<KnownSecrets> secrets = new CopyOnWriteArraySet<>(List.of(new KnownSecrets()));

    private final PrintWriter target;

    private SafeWriter(PrintWriter target) {
        super(target);
        this.target = target;
    }

    static SafeWriter of(PrintWriter target) {
        return target instanceof SafeWriter safe ? safe : new SafeWriter(target);
    }

    /** Masks these secrets from now on, and those that they learn later. */
    SafeWriter hiding(KnownSecrets known) {
        secrets.add(known);
        return this;
    }

    @Override
    public void println(String line) {
        target.println(sanitizeLine(line));
    }

    @Override
    public void println(Object line) {
        println(String.valueOf(line));
    }

    @Override
    public void println() {
        target.println();
    }

    /** All other ways to print end here, and keep their line breaks. */
    @Override
    public void write(String text, int from, int length) {
        target.write(sanitize(text.substring(from, from + length)));
    }

    @Override
    public void write(char[] text, int from, int length) {
        write(new String(text, from, length));
    }

    @Override
    public void write(int character) {
        write(Character.toString(character));
    }

    /** Replaces the terminal's current line, and leaves the cursor on it. */
    public void replaceLine(String line) {
        target.write(ERASE_LINE + sanitizeLine(line));
        target.flush();
    }

    /** Prints one line of JSON. Only its strings are masked, so that it stays valid. */
    public void json(JsonNode node) {
        StringBuilder line = new StringBuilder();
        for (char c : masked(node).toString().toCharArray()) {
            if (TerminalCapabilities.needsEscape(c)) {
                line.append("\\u%04x".formatted((int) c));
            } else {
                line.append(c);
            }
        }
        target.println(line);
        target.flush();
    }

    private JsonNode masked(JsonNode node) {
        return switch (node) {
            case StringNode text
            when !IDENTIFIER.matcher(text.stringValue()).matches() -> StringNode.valueOf(mask(text.stringValue()));
            case ArrayNode array ->
                array.arrayNode().addAll(array.valueStream().map(this::masked).toList());
            case ObjectNode object -> {
                ObjectNode copy = object.objectNode();
                object.forEachEntry((name, value) -> copy.set(name, masked(value)));
                yield copy;
            }
            default -> node;
        };
    }

    private String mask(String text) {
        String masked = text;
        for (KnownSecrets known : secrets) {
            masked = known.mask(masked);
        }
        return masked;
    }

    /** Returns a line as it would be printed, for a display that writes to the terminal itself. */
    public String sanitizeLine(String line) {
        return sanitize(line).replace("\n", "\\n");
    }

    /** Keeps line breaks, tabs and, where the output has them, colours. */
    String sanitize(String text) {
        String[] parts = COLOUR_OR_TAB.splitWithDelimiters(mask(text), -1);
        StringBuilder safe = new StringBuilder();
        for (int i = 0; i < parts.length; i++) {
            boolean isKept = i % 2 == 1
                    && (parts[i].equals("\t") || OutputCapabilities.err().colour());
            safe.append(isKept ? parts[i] : TerminalCapabilities.PLAIN.safe(parts[i]));
        }
        return safe.toString();
    }
}
