package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;
import java.util.Locale;

/** The algorithm and PEM encoding of a private key. */
public enum KeyFormat {
    /** An EC P-256 key with the PEM label {@code PRIVATE KEY}, as written by newer openssl commands. */
    PKCS8,
    /**
     * A 2048-bit RSA key with the PEM label {@code RSA PRIVATE KEY}, as written by cfssl with {@code "algo": "rsa"}
     * and by openssl before version 3.
     */
    PKCS1,
    /**
     * A P-256 key with the PEM label {@code EC PRIVATE KEY}, as written by cfssl with {@code "algo": "ecdsa"} and by
     * {@code openssl ec}.
     */
    SEC1;

    /** Returns the command-line name. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Parses a command-line name.
     *
     * @throws Failure USAGE if the format is unknown
     */
    public static KeyFormat of(String word) throws Failure {
        for (KeyFormat form : values()) {
            if (form.word().equals(word)) {
                return form;
            }
        }
        throw Failure.of(Failure.Kind.USAGE, "unknown key format '" + word + "'")
                .help("use one of: pkcs8, pkcs1, sec1");
    }
}
