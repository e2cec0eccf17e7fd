package dev.rappel.modules.file.path;

import dev.rappel.engine.module.HostLocale;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.value.FileMode;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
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
    static final String CREATE_DIRECTORY = ShellResource.DURABLE + """
        mode=$2 ids=$3 a=${1%/*}
        set -- "$1"
        while [ -n "$a" ] && [ ! -e "$a" ]; do set -- "$@" "$a"; a=${a%/*}; done
        umask 077
        mkdir -p -- "$1" || exit
        for d in "$@"; do
          [ "$(stat -L -c %u:%g -- "$d")" = "$ids" ] || chown -- "$ids" "$d" || exit
          chmod -- "$mode" "$d" || exit
        done
        flush "$1"
        """;

    /**
     * Sets permissions. $1 path, $2 mode, $3 uid:gid. chown clears setuid bits, so chmod runs last.
     */
    static final String SET_PERMISSIONS = ShellResource.DURABLE + """
        [ -e "$1" ] || exit 0
        [ "$(stat -L -c %u:%g -- "$1")" = "$3" ] || chown -- "$3" "$1" || exit
        chmod -- "$2" "$1" || exit
        # A file of the kernel cannot be flushed.
        flush "$(readlink -f -- "$1")" 2>/dev/null || :
        """;

    /** Sets the owner of a link. $1 link, $2 uid:gid. */
    public static final String LINK_OWNER = ShellResource.library("durable-trees.sh") + """
        [ -L "$1" ] || exit 0
        chown -h -- "$2" "$1" && printf '%s\\0' "$1" | flush_each
        """;

    /**
     * Sets permissions recursively. $1 directory, $2 mode or empty, $3 owner in chown's format or
     * empty. Skips entries that already match, because chown clears setuid bits.
     */
    static final String WITHIN = ShellResource.library("durable-trees.sh") + """
        folder=$1 mode=$2 owner=$3 began=$(date +%s)
        if [ -n "$owner" ]; then
          user=${owner%%:*}
          group=${owner#"$user"}
          group=${group#:}
          set --
          [ -z "$user" ] || set -- ! -user "$user"
          [ -z "$group" ] || set -- "$@" ${user:+-o} ! -group "$group"
          find -H "$folder" -mindepth 1 -ignore_readdir_race ! -type l \\( "$@" \\) -exec chown -- "$owner" {} + || exit
        fi
        [ -z "$mode" ] || find -H "$folder" -mindepth 1 -ignore_readdir_race ! -type l ! -perm "$mode" -exec chmod -- "$mode" {} + || exit
        flush_changed "$folder" "$began"
        """;

    /** Restores permissions. Takes uid:gid, mode and path for each entry. */
    static final String WITHIN_BACK = ShellResource.library("durable-trees.sh") + """
        (while [ $# -ge 3 ]; do
          if [ -e "$3" ] && [ ! -L "$3" ]; then
            chown -- "$1" "$3" && chmod -- "$2" "$3" || exit
          fi
          shift 3
        done) || exit
        printf '%.0s%.0s%s\\0' "$@" | flush_each 2>/dev/null || :
        """;

    /** The shell function {@code make_link LINK TARGET [OWNER]}. */
    static final String MAKE_LINK = BackupScripts.load("link.sh");

    private static final String LINK = BackupScripts.WRITING_FUNCTIONS + MAKE_LINK + "make_link \"$@\"\n";
    private static final String MOVE_ASIDE = BackupScripts.WRITING_FUNCTIONS + BackupScripts.load("move-aside.sh");

    /** Runs the read-only validation command given as parameters. */
    static final String VALIDATE = HostLocale.SCRIPT + """
        use_host_locale
        "$@" < /dev/null && exit
        rc=$?
        echo "the 'validate' command rejected the new file (exit status $rc); the file was not replaced" >&2
        exit $rc
        """;

    /**
     * Moves a file into place. $1 temporary file, $2 destination. Fixes the SELinux label, which
     * depends on the path.
     */
    public static final String MOVE = ShellResource.DURABLE + """
        selinux=
        if [ -e /sys/fs/selinux/enforce ]; then
          [ -e "$2" ] && chcon --reference="$2" -- "$1" 2>/dev/null || selinux=new
        fi
        replace_files "$1" "$2" || exit
        [ -z "$selinux" ] || ! restorecon -- "$2" 2>/dev/null || flush "$2"
        """;

    /** Precedes {@link #MOVE} for a file that keeps the ACL and the capabilities of the one that it replaces. */
    public static final String KEEP_ATTRIBUTES =
            ShellResource.library("attributes.sh") + "take_extended_attributes \"$2\" \"$1\" || exit\n";

    /** Like {@link #MOVE}, for content whose hash was unknown when the change began. */
    public static final String NOTE_AND_MOVE = BackupScripts.NOTE_WRITTEN + MOVE;

    /** Removes the unvalidated temporary file $1 and its wget config. */
    public static final String REMOVE_STAGED = ShellResource.DURABLE + """
        rm -f -- "$1" "$1.rc" && flush "$1"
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

    /** @param owner as uid:gid; empty to keep the one that the link is created with */
    public static Step link(HostPath path, String target, Optional<String> owner) {
        return run(LINK, path.text(), target, owner.orElse(""));
    }

    static Step withinBack(List<PathState.Within> within) {
        List<String> parameters = new ArrayList<>();
        within.forEach(w -> parameters.addAll(List.of(w.ids(), w.mode(), w.path())));
        return run(RECURSIVE_DEADLINE, WITHIN_BACK, parameters.toArray(String[]::new));
    }

    /** Returns the step that removes a path. */
    public static Step moveAside(HostPath path) {
        return run(MOVE_ASIDE, path.text());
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
