package dev.rappel.cli.session;

import picocli.CommandLine.Option;

/** The options of a command that runs tasks, which a failure rolls back. */
public final class PlaybookRunOptions extends RunOptions {
    @Option(names = "--no-rollback", description = "Stop at a failure and leave everything as it is, for inspection.")
    private boolean noRollback;

    @Override
    public boolean rollsBack() {
        return !noRollback;
    }
}
