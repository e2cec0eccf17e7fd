package dev.rappel.cli;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticPrinter;
import java.io.PrintWriter;

/** Prints diagnostics about the user's files to standard error. */
final class DiagnosticsView {
    private DiagnosticsView() {}

    static void print(DiagnosticCollector problems, PrintWriter err) {
        if (!problems.isEmpty()) {
            err.print(new DiagnosticPrinter(OutputCapabilities.err()).print(problems.sorted()));
            err.flush();
        }
    }
}
