package dev.rappel.ansible.jinja;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SourceSpan;
import java.util.Optional;

/** Aborts compilation or evaluation. The innermost node that it passes sets its position. */
final class JinjaException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final JinjaErrorCode code;
    private transient Optional<SourceSpan> span = Optional.empty();

    JinjaException(JinjaErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    static JinjaException syntax(String message) {
        return new JinjaException(JinjaErrorCode.SYNTAX, message);
    }

    static JinjaException unsupported(String what) {
        return new JinjaException(JinjaErrorCode.UNSUPPORTED, what + " is not supported");
    }

    static JinjaException badValue(String message) {
        return new JinjaException(JinjaErrorCode.BAD_VALUE, message);
    }

    static JinjaException limit(String what, long limit) {
        return new JinjaException(JinjaErrorCode.LIMIT, what + " (limit " + limit + ")");
    }

    JinjaException at(SourceSpan position) {
        if (span.isEmpty()) {
            span = Optional.of(position);
        }
        return this;
    }

    /** Converts this to a diagnostic, without its message if that could quote a secret. */
    Diagnostic toDiagnostic(SourceSpan fallback, boolean secret) {
        String title = secret
                ? "evaluation failed; the details are hidden because a secret was read"
                : String.valueOf(getMessage());
        return Diagnostic.error(code, title, span.orElse(fallback));
    }
}
