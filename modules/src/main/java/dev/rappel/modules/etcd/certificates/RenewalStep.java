package dev.rappel.modules.etcd.certificates;

import java.util.Locale;

/**
 * A step on the way to new certificates. Where their authority is a new one, everybody must trust
 * it before anybody shows a certificate of it, and nobody must need the old one when that goes.
 */
enum RenewalStep {
    /**
     * The CA has expired: CA and certificates are replaced together, and all members restart at
     * once.
     */
    REPLACE,

    /** All members trust the new authority beside the old one. */
    TRUST,
    /** The members show new certificates. */
    CERTIFICATES,
    /** The old authority is trusted no more. */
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
