package dev.rappel.ansible.modules.file;

import dev.rappel.modules.file.edit.PythonPattern;
import dev.rappel.modules.file.edit.TextLines;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * The lines of a file, with their terminators. Ansible matches them as bytes, so each character here is one byte of
 * UTF-8. A file whose lines all end with CRLF is edited as if they ended with LF, and converted back.
 */
final class ByteLines extends TextLines {
    private static final Pattern BARE_LF = Pattern.compile("(?<!\r)\n");
    private static final Pattern TERMINATOR = Pattern.compile("[\r\n]+\\z");

    private final boolean crlf;

    ByteLines(String text) {
        this(text, text.contains("\r\n") && !BARE_LF.matcher(text).find());
    }

    private ByteLines(String text, boolean crlf) {
        super(bytes(crlf ? text.replace("\r\n", "\n") : text), "\n");
        this.crlf = crlf;
    }

    static String bytes(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    static Pattern pattern(String argument, String regexp) {
        return PythonPattern.exact(argument, bytes(regexp), 0);
    }

    static String terminated(String line) {
        return line.endsWith("\n") ? line : line + "\n";
    }

    @Override
    protected boolean holds(int at, String line) {
        return TERMINATOR.matcher(list().get(at)).replaceFirst("").equals(line);
    }

    /** Ansible does not recognize a marker that ends the file without a newline. */
    @Override
    protected int lastMarker(String marker) {
        return list().lastIndexOf(marker + "\n");
    }

    /** Ansible rewrites the terminator even if the text is unchanged. */
    @Override
    protected void set(int at, String line) {
        list().set(at, terminated(line));
    }

    String text() {
        String text = new String(toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return crlf ? BARE_LF.matcher(text).replaceAll("\r\n") : text;
    }
}
