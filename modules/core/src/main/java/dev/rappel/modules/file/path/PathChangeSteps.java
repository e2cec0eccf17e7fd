package dev.rappel.modules.file.path;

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

/** The steps that change a path and the steps that restore it. All are idempotent. */
public final class PathChangeSteps {
    private PathChangeSteps() {}

    private static final Duration DEADLINE = Duration.ofMinutes(5);

    /** The timeout for recursive operations, long enough for a directory with millions of files. */
    private static final Duration RECURSIVE_DEADLINE = Duration.ofHours(2);

    /**
     * Creates a directory and its missing parents. $1 path, $2 mode, $3 uid:gid. Permissions are set on the deepest
     * directory first, because no other user can read or replace that directory while its parents are still private.
     */
    static final String CREATE_DIRECTORY = """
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

    /**
     * Sets permissions. $1 path, $2 mode, $3 uid:gid. chown clears setuid bits, so chmod runs last.
     */
    static final String SET_PERMISSIONS = """
        [ -e "$1" ] || exit 0
        [ "$(stat -L -c %u:%g -- "$1")" = "$3" ] || chown -- "$3" "$1" || exit
        chmod -- "$2" "$1"
        """;

    /** Sets the owner of a link. $1 link, $2 uid:gid. */
    public static final String LINK_OWNER = """
        [ -L "$1" ] || exit 0
        chown -h -- "$2" "$1"
        """;

    /**
     * Sets permissions recursively. $1 directory, $2 mode or empty, $3 owner in chown's format or
     * empty. Skips entries that already match, because chown clears setuid bits.
     */
    static final String WITHIN = """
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

    /** Restores permissions. Takes uid:gid, mode and path for each entry. */
    static final String WITHIN_BACK = """
        while [ $# -ge 3 ]; do
          if [ -e "$3" ] && [ ! -L "$3" ]; then
            chown -- "$1" "$3" && chmod -- "$2" "$3" || exit
          fi
          shift 3
        done
        """;

    /**
     * Creates or replaces a link. $1 link, $2 target, $3 temporary name. The link is staged outside
     * its directory, so that readers never see two links.
     */
    static final String LINK = BackupScripts.FUNCTIONS + """
        away "$3"
        ln -s -- "$2" "$kept.$$" || exit
        # The mv of Ubuntu 25.10 takes a link to a folder for that folder.
        mv -f -T -- "$kept.$$" "$1" 2>/dev/null || { rm -f -- "$kept.$$" "$1" && ln -s -- "$2" "$1"; }
        rc=$?
        clear
        exit $rc
        """;

    /**
     * Restores a link's previous target during rollback. Takes the parameters of {@link #LINK}, plus the target that
     * the change set as $4. A link that has been retargeted since the change is left unchanged.
     */
    private static final String RESTORE_LINK = """
        if [ -e "$1" ] && [ ! -L "$1" ]; then exit 0; fi
        if [ -L "$1" ] && [ "$(readlink -- "$1")" != "$4" ]; then exit 0; fi
        """ + LINK;

    /** Runs the read-only validation command given as parameters. */
    static final String VALIDATE = HostLocale.SCRIPT + """
        use_host_locale
        "$@" < /dev/null && exit
        rc=$?
        echo "the 'validate' command does not accept the new file: status $rc; the old one is still in place" >&2
        exit $rc
        """;

    /**
     * Moves a file into place. $1 temporary file, $2 destination. Fixes the SELinux label, which
     * depends on the path.
     */
    public static final String MOVE = """
        selinux=
        if [ -e /sys/fs/selinux/enforce ]; then
          [ -e "$2" ] && chcon --reference="$2" -- "$1" 2>/dev/null || selinux=new
        fi
        mv -f -T -- "$1" "$2" || exit
        [ -z "$selinux" ] || restorecon -- "$2" 2>/dev/null || :
        sync -d -- "${2%/*}/" 2>/dev/null || :
        """;

    /** Removes the unvalidated temporary file $1 and its wget config. */
    public static final String REMOVE_STAGED = """
        rm -f -- "$1" "$1.rc"
        """;

    /** Removes the link $1 if it points to $2. */
    public static final String REMOVE_LINK = """
        if [ -L "$1" ] && [ "$(readlink -- "$1")" = "$2" ]; then rm -f -- "$1"; fi
        """;

    /** Removes the given directories, deepest first. Stops at one that is not empty. */
    public static final String REMOVE_DIRECTORIES = """
        for d in "$@"; do
          if [ -d "$d" ]; then rmdir -- "$d" 2>/dev/null || exit 0; fi
        done
        """;

    /** Whether the step runs a task's validation command. */
    public static boolean isValidation(Step step) {
        return step instanceof Step.Run(Script script) && script.text().equals(VALIDATE);
    }

    public static Step run(String text, String... parameters) {
        return run(DEADLINE, text, parameters);
    }

    private static Step run(Duration deadline, String text, String... parameters) {
        List<Value> values = Stream.of(parameters).<Value>map(Value.Text::new).toList();
        return new Step.Run(new Script(text, values, new LinkedHashMap<>(), deadline));
    }

    /** The step that runs {@link #WITHIN}. */
    public static Step within(HostPath path, String mode, String owner) {
        return run(RECURSIVE_DEADLINE, WITHIN, path.text(), mode, owner);
    }

    public static Step directory(HostPath path, PathEntry.Owned owned) {
        return run(CREATE_DIRECTORY, path.text(), octal(owned), owned.ids());
    }

    public static Step setPermissions(HostPath path, PathEntry.Owned owned) {
        return run(SET_PERMISSIONS, path.text(), octal(owned), owned.ids());
    }

    public static Step link(HostPath path, String target) {
        return run(LINK, path.text(), target, path.fresh().text());
    }

    public static Step linkBack(HostPath path, String target, String written) {
        return run(RESTORE_LINK, path.text(), target, path.fresh().text(), written);
    }

    public static Step withinBack(List<PathState.Within> within) {
        List<String> parameters = new ArrayList<>();
        within.forEach(w -> parameters.addAll(List.of(w.ids(), w.mode(), w.path())));
        return run(RECURSIVE_DEADLINE, WITHIN_BACK, parameters.toArray(String[]::new));
    }

    static Step keep(HostPath path) {
        return run(
                BackupScripts.BACK_UP,
                path.text(),
                path.before().text(),
                path.fresh().text());
    }

    public static Step moveAside(HostPath path) {
        return run(BackupScripts.MOVE_ASIDE, path.text(), path.removed().text());
    }

    public static Step asideBack(HostPath path) {
        return run(BackupScripts.RESTORE_MOVED, path.text(), path.removed().text());
    }

    /**
     * Returns the step that restores a file from its backup.
     *
     * @param sha256 the hash of the previous content
     * @param written the hash of the content that the change wrote
     */
    static Step restoreFile(HostPath path, String sha256, PathEntry.Owned owned, String written) {
        return run(
                BackupScripts.RESTORE_FILE,
                path.text(),
                path.before().text(),
                sha256,
                octal(owned),
                owned.ids(),
                written);
    }

    static Step removeFile(HostPath path, String written) {
        return run(BackupScripts.REMOVE_FILE, path.text(), path.before().text(), written);
    }

    /** Returns the step that restores a link that was replaced by a file. */
    static Step linkForFile(HostPath path, String target, String written) {
        return run(BackupScripts.LINK_FOR_FILE, path.text(), path.before().text(), written, target);
    }

    /** Returns the step that deletes a path's backups once rollback is no longer possible. */
    public static Step forget(HostPath path) {
        return run(BackupScripts.FORGET, path.before().text(), path.removed().text());
    }

    /**
     * Formats a mode as five octal digits, because GNU chmod preserves a directory's setgid bit when given only four.
     */
    public static String octal(PathEntry.Owned owned) {
        return octal(owned.mode());
    }

    public static String octal(int mode) {
        return "0" + FileMode.octal(mode);
    }
}
