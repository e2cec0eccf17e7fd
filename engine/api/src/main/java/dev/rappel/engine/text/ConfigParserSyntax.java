package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the syntax of Python's {@code configparser}: names in lower case, and indented lines that continue a value. */
public final class ConfigParserSyntax {

    private static final Pattern SECTION = Pattern.compile("\\[(.+)].*");
    private static final Pattern OPTION = Pattern.compile("([^=:]*[^=:\\s])\\s*[=:]\\s*(.*)");
    private static final Pattern IGNORED = Pattern.compile("\\s*([#;].*)?");

    public sealed interface Item {}

    public record Section(String name) implements Item {}

    /** @param line and {@code column} count from 0 */
    public record Option(String section, String name, String value, int line, int column) implements Item {}

    /** A line that is neither a header nor an option in a section. */
    public record Invalid(int line, int column, int length) implements Item {}

    private ConfigParserSyntax() {}

    public static List<Item> parse(List<String> lines) {
        List<Item> items = new ArrayList<>();
        String section = "";
        for (int line = 0; line < lines.size(); line++) {
            String raw = lines.get(line);
            if (IGNORED.matcher(raw).matches()) {
                continue;
            }
            String text = raw.strip();
            int indent = raw.length() - raw.stripLeading().length();
            Matcher header = SECTION.matcher(text);
            Matcher option = OPTION.matcher(text);
            if (!items.isEmpty() && items.getLast() instanceof Option last && indent > last.column()) {
                String value = last.value() + "\n" + text;
                items.set(items.size() - 1, new Option(section, last.name(), value, last.line(), last.column()));
            } else if (header.matches()) {
                section = header.group(1);
                items.add(new Section(section));
            } else if (option.matches() && !section.isEmpty()) {
                items.add(new Option(section, option.group(1).toLowerCase(Locale.ROOT), option.group(2), line, indent));
            } else {
                items.add(new Invalid(line, indent, text.length()));
            }
        }
        return items;
    }
}
