package dev.rappel.ansible.vars;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCode;
import dev.rappel.engine.text.SourceSpan;

/** The diagnostic codes for playbooks and roles in Ansible's language. */
public enum AnsibleErrorCode implements DiagnosticCode {
    MALFORMED("R0811"),
    UNSUPPORTED("R0812"),
    NO_SUCH_ROLE("R0813"),
    ROLE_ARGUMENT("R0814");

    private final String id;

    AnsibleErrorCode(String id) {
        this.id = id;
    }

    @Override
    public String id() {
        return id;
    }

    public static Diagnostic unsupported(String what, SourceSpan span) {
        return Diagnostic.error(UNSUPPORTED, what + " is not supported", span);
    }

    @Override
    public boolean isRescuable() {
        return this == NO_SUCH_ROLE || this == ROLE_ARGUMENT;
    }
}
