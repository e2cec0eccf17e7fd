package dev.rappel.ansible.jinja.lookup;

import dev.rappel.ansible.jinja.runtime.JinjaException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a template file comes from, as Ansible tells the template. Its methods throw {@link JinjaException}.
 *
 * @param name the file as the task names it
 */
record TemplateOrigin(Path file, String name) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(file|host|uid)}|%(.)");

    /** The directives of strftime(3), as patterns of {@link DateTimeFormatter}. */
    private static final Map<String, String> DIRECTIVES = Map.ofEntries(
            Map.entry("%", "%"),
            Map.entry("A", "EEEE"),
            Map.entry("B", "MMMM"),
            Map.entry("D", "MM/dd/yy"),
            Map.entry("F", "yyyy-MM-dd"),
            Map.entry("H", "HH"),
            Map.entry("I", "hh"),
            Map.entry("M", "mm"),
            Map.entry("S", "ss"),
            Map.entry("T", "HH:mm:ss"),
            Map.entry("Y", "yyyy"),
            Map.entry("Z", "z"),
            Map.entry("a", "EEE"),
            Map.entry("b", "MMM"),
            Map.entry("c", "EEE MMM ppd HH:mm:ss yyyy"),
            Map.entry("d", "dd"),
            Map.entry("e", "ppd"),
            Map.entry("j", "DDD"),
            Map.entry("m", "MM"),
            Map.entry("p", "a"),
            Map.entry("y", "yy"),
            Map.entry("z", "Z"));

    /** Returns the name of the control machine. */
    String host() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException noLinux) {
            throw JinjaException.unsupported("the name of a control machine without /proc");
        }
    }

    String owner() {
        try {
            return Files.getOwner(file).getName();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Fills in the setting {@code ansible_managed}. Its date is that of the template, so a plan and its run agree. */
    String managedText(String format) {
        return PLACEHOLDER
                .matcher(format)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "{file}" -> name;
                            case "{host}" -> host();
                            case "{uid}" -> owner();
                            default -> modified(found.group(2));
                        }));
    }

    private String modified(String directive) {
        String pattern = DIRECTIVES.get(directive);
        if (pattern == null) {
            throw JinjaException.unsupported("`%" + directive + "` in the setting `ansible_managed`");
        }
        try {
            return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                    .withZone(ZoneId.systemDefault())
                    .format(Files.getLastModifiedTime(file).toInstant());
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private JinjaException unreadable(IOException cause) {
        return JinjaException.unreadable("cannot read " + file + ": " + cause);
    }
}
