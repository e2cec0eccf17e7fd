package dev.rappel.engine.registry;

import dev.rappel.engine.text.DiagnosticCode;

/** Errors in how guard files are enabled. */
public enum GuardErrorCode implements DiagnosticCode {
    UNKNOWN_GUARD("R0720"),
    NOT_GUARD_NAMES("R0721"),
    DUPLICATE_SERVICE("R0722"),
    ENABLED_TOO_LATE("R0723");

    private final String id;

    GuardErrorCode(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }
}
