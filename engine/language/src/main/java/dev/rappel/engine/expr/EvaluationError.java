package dev.rappel.engine.expr;

/**
 * Thrown through the CEL library when one of Rappel's functions or conversions fails. Never escapes
 * this package: {@link Expression#evaluate} turns it into a diagnostic.
 */
final class EvaluationError extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExpressionErrorCode code;
    private final String title;
    private final String help;

    /**
     * @param title what is wrong; must not quote a value, which might be a secret
     */
    EvaluationError(ExpressionErrorCode code, String title, String help) {
        super(title);
        this.code = code;
        this.title = title;
        this.help = help;
    }

    ExpressionErrorCode code() {
        return code;
    }

    String title() {
        return title;
    }

    String help() {
        return help;
    }
}
