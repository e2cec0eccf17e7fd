package dev.rappel.engine.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Collects diagnostics while files are read, so that all of them can be shown at once. Not
 * thread-safe: each reader has its own collector, and the caller merges them.
 */
public final class DiagnosticCollector {
    private final List<Diagnostic> found = new ArrayList<>();

    public void add(Diagnostic diagnostic) {
        found.add(diagnostic
                .span()
                .filter(span -> span.source().isDecrypted())
                .map(span -> redact(diagnostic, span))
                .orElse(diagnostic));
    }

    /** Keeps only the code and the position, because any message may quote the plaintext of an encrypted file. */
    private static Diagnostic redact(Diagnostic diagnostic, SourceSpan span) {
        Diagnostic redacted = Diagnostic.error(diagnostic.code(), "problem in an encrypted file", span)
                .note("the details are hidden because they could reveal a secret")
                .help("see `rappel explain " + diagnostic.code().id()
                        + "`, and open the file with `ansible-vault edit`");
        return diagnostic.severity() == Diagnostic.Severity.ERROR ? redacted : redacted.asWarning();
    }

    public void addAll(DiagnosticCollector others) {
        found.addAll(others.found);
    }

    /** Removes diagnostics that a more specific one supersedes. */
    public void removeIf(Predicate<Diagnostic> superseded) {
        found.removeIf(superseded);
    }

    public boolean hasErrors() {
        return found.stream().anyMatch(d -> d.severity() == Diagnostic.Severity.ERROR);
    }

    /** Returns the number of errors and warnings so far, including duplicates. */
    public int size() {
        return found.size();
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /**
     * Returns the distinct diagnostics, sorted by file (in order of first mention), then by
     * position.
     */
    public List<Diagnostic> sorted() {
        List<String> files = found.stream()
                .flatMap(d -> d.span().stream())
                .map(s -> s.source().name())
                .distinct()
                .toList();
        return found.stream()
                .distinct()
                .sorted(Comparator.<Diagnostic>comparingInt(d -> d.span()
                                .map(s -> files.indexOf(s.source().name()))
                                .orElse(-1))
                        .thenComparingInt(d -> d.span().map(SourceSpan::start).orElse(0)))
                .toList();
    }
}
