package dev.rappel.cli.rehearse;

import dev.rappel.cli.terminal.CommandOutput;
import dev.rappel.cli.terminal.ExitCode;
import dev.rappel.engine.text.DiagnosticCollector;

/** Ends the command after its reasons have been printed. */
final class ReportedFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;

    ReportedFailure(ExitCode code) {
        this.code = code;
    }

    /** Prints the problems and throws if any is an error. Warnings are left to the planning that follows. */
    static void throwIfErrors(DiagnosticCollector problems, CommandOutput output) throws ReportedFailure {
        if (problems.hasErrors()) {
            output.problems(problems);
            throw new ReportedFailure(ExitCode.INVALID);
        }
    }

    ExitCode code() {
        return code;
    }
}
