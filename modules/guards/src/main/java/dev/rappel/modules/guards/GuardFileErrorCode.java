package dev.rappel.modules.guards;

import dev.rappel.engine.text.DiagnosticCode;

/** Errors in a guard file: R0701 to R0719. */
enum GuardFileErrorCode implements DiagnosticCode {
    INVALID_NAME("R0701"),
    INVALID_PATTERN("R0702"),
    INCOMPLETE("R0703");

    private final String id;

    GuardFileErrorCode(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }
}
