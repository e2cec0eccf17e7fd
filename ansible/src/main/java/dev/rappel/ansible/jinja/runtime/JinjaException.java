package dev.rappel.ansible.jinja.runtime;

import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.SavedText;
import dev.rappel.engine.text.SourceSpan;
import java.nio.file.Path;
import java.util.Optional;

/** Aborts compilation or evaluation. The innermost node that it passes sets its position. */
public final class JinjaException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final JinjaErrorCode code;
    private transient Optional<SourceSpan> span = Optional.empty();
    private transient Optional<Py.Undefined> undefined = Optional.empty();
    private transient Optional<Diagnostic> details = Optional.empty();
    private boolean deferrable;
    private boolean unimplemented;

    JinjaException(JinjaErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    public static JinjaException syntax(String message) {
        return new JinjaException(JinjaErrorCode.SYNTAX, message);
    }

    public static JinjaException unsupported(String what) {
        return new JinjaException(JinjaErrorCode.UNSUPPORTED, what + " is not supported");
    }

    /** Like {@link #unsupported}, for a call that Ansible's own filter or test can evaluate from the same values. */
    public static JinjaException unimplemented(String what) {
        JinjaException error = unsupported(what);
        error.unimplemented = true;
        return error;
    }

    public static JinjaException badValue(String message) {
        return new JinjaException(JinjaErrorCode.BAD_VALUE, message);
    }

    public static JinjaException limit(String what, long limit) {
        return new JinjaException(JinjaErrorCode.LIMIT, what + " (limit " + limit + ")");
    }

    public static JinjaException overflow() {
        return unsupported("a count or an index outside the 64-bit range");
    }

    public static JinjaException missingElse() {
        return badValue("the inline `if` is false and has no `else`");
    }

    /** Not {@link #unreadable}, which a lookup may ignore: Ansible would have read the file. */
    public static JinjaException notUtf8(Path file) {
        return new JinjaException(JinjaErrorCode.UNSUPPORTED, "cannot read " + file + ": " + SavedText.NOT_UTF_8);
    }

    public static JinjaException unreadable(String message) {
        return new JinjaException(JinjaErrorCode.UNREADABLE_FILE, message);
    }

    static JinjaException of(Py.Undefined value) {
        JinjaException error = new JinjaException(JinjaErrorCode.UNDEFINED, "`" + value.name() + "` is undefined");
        error.undefined = Optional.of(value);
        return error;
    }

    /** @param error has a {@link JinjaErrorCode} */
    static JinjaException of(Diagnostic error) {
        JinjaException exception = new JinjaException((JinjaErrorCode) error.code(), error.title());
        exception.span = error.span();
        exception.details = Optional.of(error);
        return exception;
    }

    /** Returns the undefined value whose use caused this error. */
    Optional<Py.Undefined> undefined() {
        return undefined;
    }

    /** Whether Ansible fails here too, as opposed to a limit or a refusal of this interpreter. */
    public boolean isInputError() {
        return code == JinjaErrorCode.BAD_VALUE || code == JinjaErrorCode.UNREADABLE_FILE;
    }

    /** Marks this as the error of a call, which Ansible raises only when the result of the call is used. */
    JinjaException deferrable() {
        deferrable = true;
        return this;
    }

    public boolean isUnimplemented() {
        return unimplemented;
    }

    public boolean isDeferrable() {
        return deferrable;
    }

    public JinjaException at(SourceSpan position) {
        if (span.isEmpty()) {
            span = Optional.of(position);
        }
        return this;
    }

    /** Converts this to a diagnostic, without its message if that could quote a secret. */
    public Diagnostic toDiagnostic(SourceSpan fallback, boolean secret) {
        if (secret || span.filter(position -> position.source().isDecrypted()).isPresent()) {
            return Diagnostic.error(
                    code, "evaluation failed; the details are hidden because a secret was read", span.orElse(fallback));
        }
        return details.orElseGet(() -> Diagnostic.error(code, String.valueOf(getMessage()), span.orElse(fallback)));
    }
}
