package dev.rappel.modules.file;

import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.HostLocale;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steps that change what stands at a path, and those that put it back. Each is harmless when it
 * is done a second time.
 */
final class PathChangeSteps {
    private PathChangeSteps() {}

    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** The limit for a folder with millions of files. */
    private static final Duration MILLIONS = Duration.ofHours(2);

    /**
     * $1 path, $2 mode, $3 uid:gid, also for the folders above it that are missing. The deepest is
     * seen to first: as long as those above are closed, nobody can look in or put something else in
     * its place.
     */
    static final String FOLDER =
            """
            mode=$2 ids=$3 a=${1%/*}
            set -- "$1"
            while [ -n "$a" ] && [ ! -e "$a" ]; do set -- "$@" "$a"; a=${a%/*}; done
            umask 077
            mkdir -p -- "$1" || exit
            for d in "$@"; do
              [ "$(stat -L -c %u:%g -- "$d")" = "$ids" ] || chown -- "$ids" "$d" || exit
              chmod -- "$mode" "$d" || exit
            done
            """;

    /** $1 path, $2 mode, $3 uid:gid. chown takes setuid bits away, so the mode comes last. */
    static final String RIGHTS =
            """
            [ -e "$1" ] || exit 0
            [ "$(stat -L -c %u:%g -- "$1")" = "$3" ] || chown -- "$3" "$1" || exit
            chmod -- "$2" "$1"
            """;

    /** $1 link, $2 uid:gid. */
    static final String LINK_OWNER =
            """
            [ -L "$1" ] || exit 0
            chown -h -- "$2" "$1"
            """;

    /**
     * $1 folder, $2 mode or empty, $3 owner in chown's form or empty. What is right already is left
     * alone: chown takes setuid bits away.
     */
    static final String WITHIN =
            """
            folder=$1 mode=$2 owner=$3
            if [ -n "$owner" ]; then
              user=${owner%%:*}
              group=${owner#"$user"}
              group=${group#:}
              set --
              [ -z "$user" ] || set -- ! -user "$user"
              [ -z "$group" ] || set -- "$@" ${user:+-o} ! -group "$group"
              find -H "$folder" -mindepth 1 -ignore_readdir_race ! -type l \\( "$@" \\) -exec chown -- "$owner" {} + || exit
            fi
            [ -z "$mode" ] || find -H "$folder" -mindepth 1 -ignore_readdir_race ! -type l ! -perm "$mode" -exec chmod -- "$mode" {} +
            """;

    /** uid:gid, mode and path of each thing. */
    static final String WITHIN_BACK =
            """
            while [ $# -ge 3 ]; do
              if [ -e "$3" ] && [ ! -L "$3" ]; then
                chown -- "$1" "$3" && chmod -- "$2" "$3" || exit
              fi
              shift 3
            done
            """;

    /**
     * $1 link, $2 what it points to, $3 a name beside it, to make it under elsewhere: nobody shall
     * find two of them.
     */
    static final String LINK =
            BackupScripts.FOLDER
                    + """
                    away "$3"
                    ln -s -- "$2" "$kept.$$" || exit
                    # The mv of Ubuntu 25.10 takes a link to a folder for that folder.
                    mv -f -T -- "$kept.$$" "$1" 2>/dev/null || { rm -f -- "$kept.$$" "$1" && ln -s -- "$2" "$1"; }
                    rc=$?
                    clear
                    exit $rc
                    """;

    /**
     * The same as a way back, $4 what the link was made to point to: who turned it since, knows.
     */
    private static final String LINK_BACK =
            """
            if [ -e "$1" ] && [ ! -L "$1" ]; then exit 0; fi
            if [ -L "$1" ] && [ "$(readlink -- "$1")" != "$4" ]; then exit 0; fi
            """
                    + LINK;

    /** The words of a command that only looks at the new file. */
    static final String VALIDATE =
            HostLocale.SCRIPT
                    + """
                    use_host_locale
                    "$@" < /dev/null && exit
                    rc=$?
                    echo "the 'validate' command does not accept the new file: status $rc; the old one is still in place" >&2
                    exit $rc
                    """;

    /**
     * $1 the new file, $2 path. SELinux knows files by their paths, and the new one had another one
     * until now.
     */
    static final String MOVE =
            """
            selinux=
            if [ -e /sys/fs/selinux/enforce ]; then
              [ -e "$2" ] && chcon --reference="$2" -- "$1" 2>/dev/null || selinux=new
            fi
            mv -f -T -- "$1" "$2" || exit
            [ -z "$selinux" ] || restorecon -- "$2" 2>/dev/null || :
            """;

    /** $1 a new file that was not found good, or not yet; with the settings to fetch it by. */
    static final String UNPROVEN_GONE =
            """
            rm -f -- "$1" "$1.rc"
            """;

    /** $1 link, $2 what it points to. */
    static final String LINK_GONE =
            """
            if [ -L "$1" ] && [ "$(readlink -- "$1")" = "$2" ]; then rm -f -- "$1"; fi
            """;

    /** Folders, the deepest first. One that something was put into stays. */
    static final String FOLDERS_GONE =
            """
            for d in "$@"; do
              if [ -d "$d" ]; then rmdir -- "$d" 2>/dev/null || exit 0; fi
            done
            """;

    static Step run(String text, String... parameters) {
        return run(DEADLINE, text, parameters);
    }

    private static Step run(Duration deadline, String text, String... parameters) {
        List<Value> values = Stream.of(parameters).<Value>map(Value.Text::new).toList();
        return new Step.Run(new Script(text, values, new LinkedHashMap<>(), deadline));
    }

    /** The step that runs {@link #WITHIN}. */
    static Step within(HostPath path, String mode, String owner) {
        return run(MILLIONS, WITHIN, path.text(), mode, owner);
    }

    static Step folder(HostPath path, PathEntry.Owned owned) {
        return run(FOLDER, path.text(), octal(owned), owned.ids());
    }

    static Step rights(HostPath path, PathEntry.Owned owned) {
        return run(RIGHTS, path.text(), octal(owned), owned.ids());
    }

    static Step link(HostPath path, String target) {
        return run(LINK, path.text(), target, path.fresh().text());
    }

    static Step linkBack(HostPath path, String target, String written) {
        return run(LINK_BACK, path.text(), target, path.fresh().text(), written);
    }

    static Step withinBack(List<PathState.Within> within) {
        List<String> words = new ArrayList<>();
        within.forEach(w -> words.addAll(List.of(w.ids(), w.mode(), w.path())));
        return run(MILLIONS, WITHIN_BACK, words.toArray(String[]::new));
    }

    static Step keep(HostPath path) {
        return run(BackupScripts.KEEP, path.text(), path.before().text(), path.fresh().text());
    }

    static Step aside(HostPath path) {
        return run(BackupScripts.ASIDE, path.text(), path.removed().text());
    }

    static Step asideBack(HostPath path) {
        return run(BackupScripts.ASIDE_BACK, path.text(), path.removed().text());
    }

    /**
     * Brings back a file.
     *
     * @param sha256 of what it held
     * @param written the SHA-256 of what the change put in its place
     */
    static Step plainBack(HostPath path, String sha256, PathEntry.Owned owned, String written) {
        return run(
                BackupScripts.PLAIN_BACK,
                path.text(),
                path.before().text(),
                sha256,
                octal(owned),
                owned.ids(),
                written);
    }

    static Step fileGone(HostPath path, String written) {
        return run(BackupScripts.FILE_GONE, path.text(), path.before().text(), written);
    }

    /** Brings back a link that a file took the place of. */
    static Step linkForFile(HostPath path, String target, String written) {
        return run(BackupScripts.LINK_FOR_FILE, path.text(), path.before().text(), written, target);
    }

    /** Nobody goes back any more: what was kept of a path is not needed. */
    static Step forget(HostPath path) {
        return run(BackupScripts.FORGET, path.before().text(), path.removed().text());
    }

    /** Five digits: with four, GNU's chmod leaves a folder its set-group-ID bit. */
    static String octal(PathEntry.Owned owned) {
        return octal(owned.mode());
    }

    static String octal(int mode) {
        return "0" + FileMode.octal(mode);
    }
}
