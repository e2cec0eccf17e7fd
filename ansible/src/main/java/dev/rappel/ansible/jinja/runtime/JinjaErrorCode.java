package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.DiagnosticCode;

/** The errors of Jinja templates and expressions. */
public enum JinjaErrorCode implements DiagnosticCode {
    SYNTAX("R0801"),
    UNSUPPORTED("R0802"),
    UNDEFINED("R0803"),
    BAD_VALUE("R0804"),
    LIMIT("R0805"),
    UNREADABLE_FILE("R0806");

    private final String id;

    JinjaErrorCode(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public boolean isRescuable() {
        return this != UNSUPPORTED && this != LIMIT;
    }

    @Override
    public boolean dependsOnData() {
        return this != SYNTAX && isRescuable();
    }
}
