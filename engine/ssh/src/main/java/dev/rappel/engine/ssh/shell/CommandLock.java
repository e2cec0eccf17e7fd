package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.module.ShellResource;

/**
 * Shell code for the evidence that a script is still running, where {@code /proc} cannot give it.
 *
 * <p>The shell locks a new file before the script and removes it afterwards. The script's processes inherit the
 * descriptor, so any user can test whether one is left, even after the shell has been killed. Only a run that has
 * locked the host takes command locks, so one that the next run finds belongs to an {@link OrphanedScript}.
 */
final class CommandLock {
    static final String FUNCTIONS = ShellResource.compact(CommandLock.class, "command-lock.sh");

    /** {@link #FUNCTIONS}, and those that test a lock. */
    static final String QUERY_FUNCTIONS = ShellResource.PROCESS_EVIDENCE + FUNCTIONS;

    /** Lists the locks that are held. Needs {@link #QUERY_FUNCTIONS}. */
    static final String FIND = ShellResource.compact(CommandLock.class, "find-command-locks.sh");

    private CommandLock() {}

    /** Returns lines that run the given ones under a lock, and keep their exit status. */
    static String around(String lines, ShellProcessId shell) {
        return "rappel_lock_command %s.%s.%s\n%srappel_unlock_command $?\n"
                .formatted(shell.pid(), shell.start(), SudoShell.nonce(), lines);
    }
}
