package dev.rappel.engine.platform;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Generates unpredictable tokens. */
public final class RandomHex {

    private RandomHex() {}

    /** Returns two hexadecimal digits for each of the given number of random bytes. */
    public static String of(int byteCount) {
        byte[] bytes = new byte[byteCount];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
