package dev.rappel.engine.ssh;

/**
 * Switches off what the environment of a login can do to our shells, for every shell that is
 * started on a host. What it can do for the commands of tasks stays: proxies, {@code BASH_ENV},
 * functions such as {@code module}, its own {@code TMPDIR}.
 */
final class ShellEnvironmentReset {
    /**
     * Begins a command line, before the name of the shell. A variable that is read-only in the
     * login's shell goes this way too.
     *
     * <p>{@code TMOUT} ends bash's {@code read}, and with it the shell that holds a host's lock;
     * {@code SHELLOPTS} and {@code BASHOPTS} are bash's options, {@code CDPATH} and {@code
     * GLOBIGNORE} change what a path means to it (bash(1), "Shell Variables"). {@code
     * POSIXLY_CORRECT} and, up to grep 3.5, {@code GREP_OPTIONS} change what programs make of their
     * arguments.
     */
    static final String WITHOUT =
            "/usr/bin/env -u TMOUT -u SHELLOPTS -u BASHOPTS -u CDPATH -u GLOBIGNORE"
                    + " -u POSIXLY_CORRECT -u GREP_OPTIONS";

    /**
     * The first lines for a shell.
     *
     * <p>Scripts run in the C locale. The login's {@code LC_ALL} and {@code LANGUAGE} are kept in
     * shell variables, from which users' commands restore them.
     *
     * <p>Bash before 5.1 writes each here-document to a file in {@code TMPDIR}, else in {@code
     * /tmp} (its {@code lib/sh/tmpfile.c}), and passes over the command where that is full. So the
     * first folder is taken that has room. Commands do not get to see it, unless the login has
     * named one for them.
     *
     * <p>A function that the environment brings along is run instead of the program or builtin of
     * that name.
     */
    static final String RESET =
            """
            rappel_lc_all=${RAPPEL_LC_ALL-${LC_ALL-}} rappel_language=${LANGUAGE-}
            LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
            export LC_ALL PATH; unset LANGUAGE RAPPEL_LC_ALL; umask 022; cd /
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
}
