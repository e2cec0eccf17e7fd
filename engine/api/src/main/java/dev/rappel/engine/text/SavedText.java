package dev.rappel.engine.text;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Decodes a text file as an editor or a shell may have saved it: with a byte order mark, or in UTF-16 or UTF-32. Not
 * for content whose bytes matter, such as a password or a file that is copied.
 */
public final class SavedText {
    private static final int HEAD_BYTES = 1024;

    private SavedText() {}

    /** @throws IOException also if the file is not text, with the cause as its message */
    public static String read(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        Charset charset = charsetOf(bytes.array());
        try {
            return withoutMark(charset.newDecoder().decode(bytes).toString());
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "byte %d is not valid %s; save the file as UTF-8".formatted(bytes.position() + 1, charset), e);
        }
    }

    /** Returns the beginning of a file, from which its kind can be told. */
    public static String head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return leniently(in.readNBytes(HEAD_BYTES));
        }
    }

    /** Replaces invalid bytes, for a format in which they can only be in comments or in names of no interest. */
    public static String leniently(byte[] bytes) {
        return withoutMark(new String(bytes, charsetOf(bytes)));
    }

    /** Opens a file that may be too large for {@link #read}. */
    public static BufferedReader open(Path file) throws IOException {
        Charset charset;
        try (InputStream in = Files.newInputStream(file)) {
            charset = charsetOf(in.readNBytes(HEAD_BYTES));
        }
        BufferedReader reader = Files.newBufferedReader(file, charset);
        reader.mark(1);
        if (reader.read() != '\ufeff') {
            reader.reset();
        }
        return reader;
    }

    /** Whether text has a byte order mark, or is in UTF-16 or UTF-32. */
    public static boolean isMarkedOrWide(byte[] bytes) {
        return markLength(bytes) > 0 || otherEncoding(bytes).isPresent();
    }

    private static Charset charsetOf(byte[] bytes) {
        return otherEncoding(bytes).map(Charset::forName).orElse(StandardCharsets.UTF_8);
    }

    private static String withoutMark(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }

    /** Returns the length of a byte order mark of UTF-8. */
    static int markLength(byte[] bytes) {
        return startsWith(bytes, 0xef, 0xbb, 0xbf) ? 3 : 0;
    }

    /**
     * Detects UTF-16 and UTF-32 by their byte order mark, or by the zero bytes in Latin letters.
     */
    static Optional<String> otherEncoding(byte[] b) {
        if (startsWith(b, 0xff, 0xfe, 0, 0)) {
            return Optional.of("UTF-32LE");
        } else if (startsWith(b, 0, 0, 0xfe, 0xff)) {
            return Optional.of("UTF-32BE");
        } else if (startsWith(b, 0xff, 0xfe)) {
            return Optional.of("UTF-16LE");
        } else if (startsWith(b, 0xfe, 0xff)) {
            return Optional.of("UTF-16BE");
        } else if (b.length >= 4 && b[0] == 0 && b[1] == 0 && b[2] == 0 && b[3] != 0) {
            return Optional.of("UTF-32BE");
        } else if (b.length >= 4 && b[0] != 0 && b[1] == 0 && b[2] == 0 && b[3] == 0) {
            return Optional.of("UTF-32LE");
        } else if (b.length >= 4 && b[0] == 0 && b[1] != 0 && b[2] == 0 && b[3] != 0) {
            return Optional.of("UTF-16BE");
        } else if (b.length >= 4 && b[0] != 0 && b[1] == 0 && b[2] != 0 && b[3] == 0) {
            return Optional.of("UTF-16LE");
        }
        return Optional.empty();
    }

    private static boolean startsWith(byte[] bytes, int... start) {
        if (bytes.length < start.length) {
            return false;
        }
        for (int i = 0; i < start.length; i++) {
            if ((bytes[i] & 0xff) != start[i]) {
                return false;
            }
        }
        return true;
    }
}
