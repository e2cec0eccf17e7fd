package dev.rappel.lab.cluster;

import dev.rappel.engine.text.Failure;

/** The algorithm and PEM encoding of a private key. */
public enum KeyFormat {
    /** {@code PRIVATE KEY}, EC P-256: written by newer openssl commands. */
    PKCS8("pkcs8"),
    /** {@code RSA PRIVATE KEY}, 2048 bit: cfssl with {@code "algo": "rsa"}, openssl before 3. */
    PKCS1("pkcs1"),
    /** {@code EC PRIVATE KEY}, P-256: cfssl with {@code "algo": "ecdsa"}, {@code openssl ec}. */
    SEC1("sec1");

    private final String word;

    KeyFormat(String word) {
        this.word = word;
    }

    /** Returns the command-line name. */
    public String word() {
        return word;
    }

    /**
     * @throws Failure USAGE if the format is unknown
     */
    public static KeyFormat of(String word) throws Failure {
        for (KeyFormat form : values()) {
            if (form.word.equals(word)) {
                return form;
            }
        }
        throw Failure.of(Failure.Kind.USAGE, "unknown key format '" + word + "'")
                .help("use one of: pkcs8, pkcs1, sec1");
    }
}
