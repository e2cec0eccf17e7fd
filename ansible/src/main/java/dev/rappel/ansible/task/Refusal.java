package dev.rappel.ansible.task;

import dev.rappel.ansible.vars.AnsibleErrorCode;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;

/** A task that cannot be run as written. It is an error for the hosts that reach it. */
public final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Diagnostic diagnostic;

    public Refusal(Diagnostic diagnostic) {
        super(diagnostic.title(), null, false, false);
        this.diagnostic = diagnostic;
    }

    public static Refusal unsupported(String what, SourceSpan span) {
        return new Refusal(AnsibleErrorCode.unsupported(what, span));
    }

    /** Returns the refusal of something that Ansible rejects when it loads the file. */
    public static Refusal malformed(String title, SourceSpan span) {
        return new Refusal(Diagnostic.error(AnsibleErrorCode.MALFORMED, title, span));
    }

    public Refusal help(String text) {
        return new Refusal(diagnostic.help(text));
    }

    public Diagnostic diagnostic() {
        return diagnostic;
    }
}
