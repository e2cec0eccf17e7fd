package dev.rappel.modules.file.ansible;

import dev.rappel.modules.file.edit.PythonPattern;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The lines of a file, with their terminators. Ansible matches them as bytes, so each character here is one byte of
 * UTF-8. A file whose lines all end with CRLF is edited as if they ended with LF, and converted back.
 */
final class ByteLines {
    private static final Pattern BARE_LF = Pattern.compile("(?<!\r)\n");

    private final boolean crlf;
    private final List<String> lines;

    ByteLines(String text) {
        crlf = text.contains("\r\n") && !BARE_LF.matcher(text).find();
        lines = split(bytes(crlf ? text.replace("\r\n", "\n") : text));
    }

    static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    static Pattern pattern(String argument, String regexp) {
        return PythonPattern.exact(argument, bytes(regexp), 0);
    }

    static List<String> split(String text) {
        return new ArrayList<>(text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)", 0)));
    }

    static String terminated(String line) {
        return line.endsWith("\n") ? line : line + "\n";
    }

    /** Returns the lines, to be modified in place. */
    List<String> list() {
        return lines;
    }

    String text() {
        String text = new String(String.join("", lines).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return crlf ? BARE_LF.matcher(text).replaceAll("\r\n") : text;
    }
}
