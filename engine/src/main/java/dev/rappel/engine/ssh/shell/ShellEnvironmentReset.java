package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.ssh.transport.Connection;

/**
 * Shields every remote shell from settings in the login environment that would break it. Settings
 * that matter to task commands are preserved: proxies, {@code BASH_ENV}, functions such as {@code
 * module}, and {@code TMPDIR}.
 */
public final class ShellEnvironmentReset {
    /**
     * The command prefix for starting a shell. {@code env -u} also removes variables that are
     * read-only in the login shell.
     *
     * <p>{@code TMOUT} makes bash's {@code read} time out, which would release the host lock.
     * {@code SHELLOPTS} and {@code BASHOPTS} set bash options, and {@code CDPATH} and {@code
     * GLOBIGNORE} affect path handling (bash(1), "Shell Variables"). {@code POSIXLY_CORRECT} and,
     * up to grep 3.5, {@code GREP_OPTIONS} change how programs parse their arguments.
     */
    public static final String ENV_PREFIX = "/usr/bin/env -u TMOUT -u SHELLOPTS -u BASHOPTS -u CDPATH -u GLOBIGNORE"
            + " -u POSIXLY_CORRECT -u GREP_OPTIONS";

    /**
     * The first commands sent to a new shell.
     *
     * <p>Scripts run in the C locale. The login environment's {@code LC_ALL}, {@code LANGUAGE}, {@code PATH},
     * working directory and umask are saved in shell variables for user commands.
     *
     * <p>Bash before 5.1 writes each here-document to a file in {@code TMPDIR} or {@code /tmp} (see its {@code
     * lib/sh/tmpfile.c}) and skips the command if that directory is full. {@code TMPDIR} is therefore set to the
     * first directory with free space, and is exported only if that directory came from the login environment.
     *
     * <p>Inherited functions that shadow a program or builtin are unset.
     */
    static final String RESET = ShellResource.text(ShellEnvironmentReset.class, "reset-environment.sh");

    private ShellEnvironmentReset() {}

    /** Returns {@link #RESET}. A local shell keeps its working directory, and saves {@code PATH} for user commands. */
    static String script(Connection connection) {
        return connection.target().isLocal()
                ? RESET + "rappel_local_path=$rappel_path rappel_script_path=$PATH; cd \"$rappel_directory\"\n"
                : RESET;
    }
}
