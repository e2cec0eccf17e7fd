package dev.rappel.engine.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads UTF-8 that an editor may have saved with a byte order mark. Not for a password, or a file that is copied. */
public final class SavedText {
    /** Why a file was not read, with the remedy. */
    public static final String NOT_UTF_8 = "it is not UTF-8; save it as UTF-8, not as UTF-16 or Latin-1";

    private static final int HEAD_BYTES = 1024;

    private SavedText() {}

    /** @throws IOException also if the file is not UTF-8, with the remedy in its message */
    public static String read(Path file) throws IOException {
        try {
            return withoutMark(Files.readString(file));
        } catch (CharacterCodingException e) {
            throw new IOException(NOT_UTF_8, e);
        }
    }

    /** Returns the beginning of a file, from which its kind can be told. */
    public static String head(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return withoutMark(new String(in.readNBytes(HEAD_BYTES), StandardCharsets.UTF_8));
        }
    }

    public static String withoutMark(String text) {
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }
}
