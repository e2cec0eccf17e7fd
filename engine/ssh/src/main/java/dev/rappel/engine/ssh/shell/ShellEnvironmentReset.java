package dev.rappel.engine.ssh.shell;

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
            + " -u POSIXLY_CORRECT -u GREP_OPTIONS -u " + TestLockDirectory.VARIABLE;

    /**
     * The first commands sent to a new shell.
     *
     * <p>Scripts run in the C locale. The login environment's {@code LC_ALL}, {@code LANGUAGE}, {@code PATH},
     * working directory and umask are saved in shell variables for user commands. Since Linux 4.7, reading the
     * umask needs no subshell.
     *
     * <p>Bash before 5.1 writes each here-document to a file in {@code TMPDIR} or {@code /tmp} (see its {@code
     * lib/sh/tmpfile.c}) and skips the command if that directory is full. {@code TMPDIR} is therefore set to the
     * first directory with free space, and is exported only if that directory came from the login environment.
     *
     * <p>Inherited functions that shadow a program or builtin are unset.
     */
    static final String RESET = """
        rappel_lc_all=${RAPPEL_LC_ALL-${LC_ALL-}} rappel_language=${LANGUAGE-}
        rappel_path=$PATH rappel_directory=$PWD
        { read -r rappel_key && read -r rappel_key rappel_umask; } 2>/dev/null </proc/self/status && [ "$rappel_key" = Umask: ] ||
          rappel_umask=$(umask)
        LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
        export LC_ALL PATH; unset LANGUAGE RAPPEL_LC_ALL rappel_key; umask 022; cd /
        if [ "${BASH_VERSION-}" ]; then
          for f in $(compgen -A function); do
            [ "$(type -at "$f")" = function ] || unset -f "$f"
          done
          f=0123456789abcdef
          for n in 1 2 3 4 5 6 7 8 9 10; do f=$f$f; done
          n=${TMPDIR-}
          unset TMPDIR
          for TMPDIR in "$n" /dev/shm /run /var/tmp /tmp; do
            [ -w "$TMPDIR" ] && true <<END && break
        $f
        END
          done 2>/dev/null
          [ "$TMPDIR" != "$n" ] || export TMPDIR
          unset f n
        fi
        """;

    private ShellEnvironmentReset() {}

    /** Returns {@link #RESET}. A local shell keeps its working directory, and saves {@code PATH} for user commands. */
    static String script(Connection connection) {
        return connection.target().isLocal()
                ? RESET + "rappel_local_path=$rappel_path rappel_script_path=$PATH; cd \"$rappel_directory\"\n"
                        + TestLockDirectory.localAssignment()
                : RESET;
    }
}
