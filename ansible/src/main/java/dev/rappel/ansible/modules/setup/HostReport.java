package dev.rappel.ansible.modules.setup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The output of {@code setup.sh}: the contents of files, and the output of commands in named sections. */
final class HostReport {
    private final SequencedMap<String, String> sections = new LinkedHashMap<>();
    private final SequencedMap<String, List<String>> files = new LinkedHashMap<>();
    private final Map<String, String> links = new HashMap<>();

    HostReport(String output) {
        for (String section : output.split("\u001e", -1)) {
            int end = section.indexOf('\n');
            if (end > 0) {
                sections.put(section.substring(0, end), section.substring(end + 1));
            }
        }
        for (String line : lines("files")) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                files.computeIfAbsent(line.substring(0, colon), _ -> new ArrayList<>())
                        .add(line.substring(colon + 1));
            }
        }
        for (String line : lines("links")) {
            String[] ends = line.replace("'", "").split(" -> ", 2);
            if (ends.length == 2) {
                links.put(ends[0], ends[1].substring(ends[1].lastIndexOf('/') + 1));
            }
        }
    }

    Set<String> sectionNames() {
        return sections.keySet();
    }

    /** Returns a section as it was printed; empty if it is missing. */
    String section(String name) {
        return sections.getOrDefault(name, "");
    }

    List<String> lines(String section) {
        return section(section).lines().toList();
    }

    /** Returns the paths of the files that were read and are not empty. */
    Set<String> filePaths() {
        return files.keySet();
    }

    List<String> fileLines(String path) {
        return files.getOrDefault(path, List.of());
    }

    /** Returns a file's stripped content; empty if the file is missing, unreadable or blank. */
    Optional<String> file(String path) {
        return Optional.of(String.join("\n", fileLines(path)).strip()).filter(text -> !text.isEmpty());
    }

    /** Parses a file of {@code NAME=value} lines, and removes the quotes around the values. */
    Map<String, String> assignments(String path) {
        Map<String, String> values = pairs(fileLines(path), "=");
        values.replaceAll((_, value) -> unquote(value));
        return values;
    }

    boolean exists(String path) {
        return lines("paths").contains(path);
    }

    /** Returns the last component of a symbolic link's target. */
    Optional<String> linkName(String path) {
        return Optional.ofNullable(links.get(path));
    }

    /** Splits each line at the first separator. Of several lines with one name, the last counts. */
    static Map<String, String> pairs(List<String> lines, String separator) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String line : lines) {
            String[] parts = line.split(separator, 2);
            if (parts.length == 2) {
                values.put(parts[0].strip(), parts[1].strip());
            }
        }
        return values;
    }

    static List<String> words(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    /** Returns the word after a keyword. */
    static Optional<String> after(List<String> words, String keyword) {
        int at = words.indexOf(keyword);
        return at >= 0 && at + 1 < words.size() ? Optional.of(words.get(at + 1)) : Optional.empty();
    }

    /** Returns the first group of a pattern's first match. */
    static Optional<String> find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    static Optional<Long> number(String text) {
        return text.matches("-?\\d{1,18}") ? Optional.of(Long.parseLong(text)) : Optional.empty();
    }

    static String unquote(String text) {
        return text.replaceAll("^['\"]+|['\"]+$", "");
    }
}
