package dev.rappel.modules.etcd.format.tls;

import dev.rappel.engine.text.Failure;

/**
 * What is wrong with one of a member's TLS files.
 *
 * @param option the option that names the file
 * @param what names the file and its flaw
 */
public record TlsFault(Kind kind, TlsSide side, String option, String path, String what, String help) {
    /** The effect of a fault. */
    public enum Kind {
        /** etcd does not start with the file, or no connection works with it. */
        UNUSABLE,
        /** etcd passes over a part of the file, which it is not known to need. */
        PARTLY_SKIPPED,
        /** Releases built with Go 1.23 or later cannot parse it. */
        NEGATIVE_SERIAL,
        /** None of the {@code cipher-suites} works with its key, which leaves only TLS 1.3. */
        UNSUITED_KEY,
        EXPIRED,
        NOT_YET_VALID
    }

    public boolean isOfCaFile() {
        return option.equals(side.caOption());
    }

    /** Returns it as the refusal of files that an operator has supplied. */
    public Failure toFailure() {
        return Failure.of(Failure.Kind.REFUSED, what).help(help);
    }
}
