package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An error or warning about user input.
 *
 * @param severity whether it stops the command
 * @param code the stable identifier of this kind of problem
 * @param title a one-line summary without a full stop, using the names from the user's input
 * @param span its location; empty if it has none, such as a missing file named on the command line
 * @param label the text next to the carets; may be empty
 * @param related other relevant locations, such as the first of two duplicate keys
 * @param notes explanations
 * @param helps suggested fixes: a did-you-mean, replacement text or a command
 */
public record Diagnostic(
        Severity severity,
        DiagnosticCode code,
        String title,
        Optional<SourceSpan> span,
        String label,
        List<Related> related,
        List<String> notes,
        List<String> helps) {

    public enum Severity {
        ERROR,
        WARNING
    }

    /** A secondary location with its label. */
    public record Related(SourceSpan span, String label) {}

    /** Masks what the texts quote of a secret, so that no producer of diagnostics has to. */
    public Diagnostic {
        UnaryOperator<String> mask = SecretPlaces.maskFor(
                Stream.concat(span.stream(), related.stream().map(Related::span))
                        .toList());
        title = mask.apply(title);
        label = mask.apply(label);
        related = related.stream()
                .map(other -> new Related(other.span(), mask.apply(other.label())))
                .toList();
        notes = notes.stream().map(mask).toList();
        helps = helps.stream().map(mask).toList();
    }

    public static Diagnostic error(DiagnosticCode code, String title, SourceSpan span) {
        return new Diagnostic(Severity.ERROR, code, title, Optional.of(span), "", List.of(), List.of(), List.of());
    }

    public static Diagnostic warning(DiagnosticCode code, String title, SourceSpan span) {
        return new Diagnostic(Severity.WARNING, code, title, Optional.of(span), "", List.of(), List.of(), List.of());
    }

    /** Creates an error without a source location. */
    public static Diagnostic error(DiagnosticCode code, String title) {
        return new Diagnostic(Severity.ERROR, code, title, Optional.empty(), "", List.of(), List.of(), List.of());
    }

    /** Creates a warning without a source location. */
    public static Diagnostic warning(DiagnosticCode code, String title) {
        return new Diagnostic(Severity.WARNING, code, title, Optional.empty(), "", List.of(), List.of(), List.of());
    }

    /** Returns a copy with warning severity. */
    public Diagnostic asWarning() {
        return new Diagnostic(Severity.WARNING, code, title, span, label, related, notes, helps);
    }

    /** Returns a copy with error severity. */
    public Diagnostic asError() {
        return new Diagnostic(Severity.ERROR, code, title, span, label, related, notes, helps);
    }

    /** Returns a copy with a different location. */
    public Diagnostic at(SourceSpan location) {
        return new Diagnostic(severity, code, title, Optional.of(location), label, related, notes, helps);
    }

    public Diagnostic label(String text) {
        return new Diagnostic(severity, code, title, span, text, related, notes, helps);
    }

    public Diagnostic related(SourceSpan location, String text) {
        return new Diagnostic(
                severity, code, title, span, label, added(related, new Related(location, text)), notes, helps);
    }

    public Diagnostic note(String text) {
        return new Diagnostic(severity, code, title, span, label, related, added(notes, text), helps);
    }

    public Diagnostic help(String text) {
        return new Diagnostic(severity, code, title, span, label, related, notes, added(helps, text));
    }

    private static <T> List<T> added(List<T> list, T last) {
        List<T> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}
