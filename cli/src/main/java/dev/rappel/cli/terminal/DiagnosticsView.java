package dev.rappel.cli.terminal;

import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticPrinter;
import java.io.PrintWriter;

/** Prints diagnostics about the user's files to standard error. */
public final class DiagnosticsView {
    private DiagnosticsView() {}

    public static void print(DiagnosticCollector problems, PrintWriter err) {
        if (!problems.isEmpty()) {
            err.print(new DiagnosticPrinter(OutputCapabilities.err()).print(problems.sorted()));
            err.flush();
        }
    }
}
