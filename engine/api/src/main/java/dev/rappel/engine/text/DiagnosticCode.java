package dev.rappel.engine.text;

/**
 * The stable identifier of a kind of diagnostic, as passed to {@code rappel explain}. Each package declares its codes
 * as an enum. The codes of one package share their first two digits.
 */
public interface DiagnosticCode {
    /** The code as printed: {@code R} and four digits. Never reused for another meaning. */
    String id();

    /**
     * Whether a {@code rescue} may handle the error. That holds for a missing or wrong value or file, but not for
     * something that Rappel does not support: a rescue would hide that the task never ran.
     */
    default boolean isRescuable() {
        return false;
    }

    /** Whether the same expression may succeed on other data, so that {@code until} tries again. */
    default boolean dependsOnData() {
        return true;
    }
}
