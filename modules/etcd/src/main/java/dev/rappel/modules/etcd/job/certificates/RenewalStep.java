package dev.rappel.modules.etcd.job.certificates;

import java.util.Locale;

/**
 * A step of a certificate renewal. All members must trust a new CA before any presents a
 * certificate signed by it, and the old CA is removed only when nothing depends on it.
 */
enum RenewalStep {
    /**
     * The CA has expired: CA and certificates are replaced together, and all members restart at
     * once.
     */
    REPLACE,

    /** All members trust the new CA in addition to the old one. */
    TRUST,
    /** The members switch to the new certificates. */
    CERTIFICATES,
    /** The members stop trusting the old CA. */
    DROP,
    /** Nothing is left to do. */
    NONE;

    static RenewalStep of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
