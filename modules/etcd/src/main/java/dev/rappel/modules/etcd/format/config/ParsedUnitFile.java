package dev.rappel.modules.etcd.format.config;

import java.util.ArrayList;
import java.util.List;

/** A systemd unit file or drop-in, parsed into directives and their positions. */
record ParsedUnitFile(String path, String text, List<Directive> directives) {
    /**
     * One directive.
     *
     * @param section the section name, without brackets
     * @param start the offset of the value
     * @param end the offset after the value, including continuation lines
     * @param lineStart the offset of the line
     * @param lineEnd the offset of the next line
     */
    record Directive(String section, String key, int start, int end, int lineStart, int lineEnd) {
        boolean isEmpty(String text) {
            return text.substring(start, end).isBlank();
        }
    }

    static ParsedUnitFile of(String path, String text) {
        List<Directive> found = new ArrayList<>();
        String section = "";
        // systemd skips a byte order mark.
        int at = text.startsWith("\uFEFF") ? 1 : 0;
        while (at < text.length()) {
            int lineStart = at;
            int end = lineEnd(text, at);
            String line = text.substring(at, end).strip();
            if (line.startsWith("#") || line.startsWith(";") || line.isEmpty()) {
                at = Math.min(end + 1, text.length());
                continue;
            }
            boolean continued = line.endsWith("\\");
            while (continued && end < text.length()) {
                int next = lineEnd(text, end + 1);
                String more =
                        text.substring(Math.min(end + 1, text.length()), next).strip();
                // A comment line does not end a continuation.
                continued = more.startsWith("#") || more.startsWith(";") || more.endsWith("\\");
                end = next;
            }
            int next = Math.min(end + 1, text.length());
            int equals = text.indexOf('=', lineStart);
            if (line.startsWith("[") && line.endsWith("]")) {
                section = line.substring(1, line.length() - 1);
            } else if (equals > 0 && equals < end) {
                String key = text.substring(lineStart, equals).strip();
                int valueEnd = text.charAt(end - 1) == '\r' ? end - 1 : end;
                found.add(new Directive(section, key, equals + 1, valueEnd, lineStart, next));
            }
            at = next;
        }
        return new ParsedUnitFile(path, text, List.copyOf(found));
    }

    private static int lineEnd(String text, int from) {
        if (from >= text.length()) {
            return text.length();
        }
        int end = text.indexOf('\n', from);
        return end < 0 ? text.length() : end;
    }

    List<Directive> service(String key) {
        return directives("Service", key);
    }

    List<Directive> directives(String section, String key) {
        return directives.stream()
                .filter(d -> d.section().equals(section) && d.key().equals(key))
                .toList();
    }

    List<UnitWord> words(Directive directive) {
        return UnitWordSplitter.of(text, directive.start(), directive.end());
    }

    /** The variables of {@code Environment=}, each as {@code NAME=value}. */
    List<String> variables() {
        return service("Environment").stream()
                .flatMap(d -> words(d).stream())
                .map(UnitWord::value)
                .filter(v -> v.contains("="))
                .toList();
    }
}
