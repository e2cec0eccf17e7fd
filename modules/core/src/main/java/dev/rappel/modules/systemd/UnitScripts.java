package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ShellResource;

/** The scripts that change and watch units. Each operation takes one round trip. */
public final class UnitScripts {
    private UnitScripts() {}

    /**
     * Writes a drop-in. $1 unit, $2 name, $3 content. An existing file keeps its owner and mode, because it may contain a
     * password.
     */
    static final String DROP_IN = ShellResource.DURABLE + ShellResource.library("attributes.sh") + """
        d=/etc/systemd/system/$1.d
        old=$d/$2 new=$d/.$2.new.$$
        [ "$(cat -- "$old" 2>/dev/null && echo .)" != "$3." ] || exit 0
        write() {
          (umask 077 && printf %s "$1" > "$new") || return
          if [ -f "$old" ]; then
            take_attributes "$old" "$new"
          else chmod 644 -- "$new"
          fi
        }
        umask 022
        mkdir -p -- "$d" || exit
        write "$3" && replace_files "$new" "$old" || { rm -f -- "$new"; exit 1; }
        """;

    /** Removes the temporary files of a drop-in, and its directory if that is empty. $1 unit, $2 name. */
    static final String CLEAN_UP_DROP_IN = ShellResource.DURABLE + """
        d=/etc/systemd/system/$1.d
        rm -f -- "$d/.$2.new".*
        rmdir -- "$d" 2>/dev/null || :
        flush "$d"
        """;

    static final String RELOAD = "systemctl daemon-reload\n";

    /**
     * Records the running dependents that stop with a unit, so that rollback can start them again.
     */
    public static final String DEPENDENTS = DependentUnits.SCRIPT + DependentUnits.LISTS + """
        with=with/$u
        note_dependents() {
          forget_dependents "$with"
          running=$(IFS=" $nl"; set +f; requiring "$u")
          add_dependents "$with" "$running"
        }
        """;

    /**
     * Records the dependents that had failed before the unit was started, so that new failures can be detected. A
     * dependent that fails again is recognized by its new timestamp.
     */
    private static final String NOTE_FAILED = """
        failed=/run/rappel/failed/$u
        note_failed() { mkdir -p "${failed%/*}" && failed_dependents > "$failed"; }
        """;

    /** Enqueues a job without waiting for it. $1 unit, $2 start, restart or stop. */
    static final String ENQUEUE_JOB = "# Starts or stops a unit\n"
            + UnitQuery.COMMON
            + DEPENDENTS
            + UnitQuery.FAILED_DEPENDENTS
            + NOTE_FAILED
            + """
            load
            [ -z "$reload" ] || systemctl daemon-reload || exit
            # One that was started too often is refused, and systemd may still be trying.
            [ "$2" = stop ] || systemctl reset-failed -- "$u" 2>/dev/null || :
            [ "$2" = start ] || note_dependents 2>/dev/null || :
            [ "$2" = stop ] || note_failed 2>/dev/null || :
            # Until RestartSec is over systemd lets a start wait, but no restart: service_start() in service.c.
            how=$2
            case $how/$sub in start/auto-restart*) how=restart ;; esac
            systemctl --no-block "$how" -- "$u" || { rc=$?; complaint >&2; exit $rc; }
            # Dependents that another module stopped with the unit, and recorded for its next start.
            stopped=requires/$u
            if [ "$2" = start ] && has_dependents "$stopped"; then
              list_dependents "$stopped" | xargs systemctl --no-block start -- && forget_dependents "$stopped"
            fi
            """;

    /**
     * Polls a unit for up to a second. $1 unit, $2 active or inactive. An active unit is checked again after 250 ms
     * to confirm that its process and invocation are unchanged. During that delay, the script records the files that
     * the unit was started from.
     */
    static final String WATCH = "# Whether a unit is up and stays up, or down\n"
            + UnitQuery.COMMON
            + UnitQuery.FAILED_DEPENDENTS
            + NOTE_FAILED
            + """
            poll() {
              said=$(systemctl show -p ActiveState,SubState,Result,ExecMainCode,ExecMainStatus \\
                -p InvocationID,Job,NRestarts,MainPID \\
                -p TimeoutStopUSec,TimeoutStartUSec,TimeoutUSec -- "$u")
              s= sub= job= life=
              IFS=$nl; set -f
              for l in $said; do
                case $l in
                ActiveState=*) s=${l#*=} life=$life$l ;;
                SubState=*) sub=${l#*=} ;;
                Job=*) job=${l#*=} ;;
                NRestarts=* | MainPID=* | InvocationID=*) life=$life$l ;;
                esac
              done
            }
            # The units at which systemd is, where this one waits for its turn.
            queue() {
              case $s in activating | deactivating) return ;; esac
              systemctl list-jobs --no-legend --no-pager | while IFS=' ' read -r _ n _ how; do
                [ "$how" != running ] || [ "$n" = "$u" ] || printf ' %s' "$n"
              done | sed 's/^/busy=/'
              echo
            }
            # Hundredths of a second.
            clock() { IFS=' ' read -r t _ < /proc/uptime && t=${t%.*}${t#*.} || t=100; }
            i=0
            while :; do
              poll
              if [ "${job:-0}" = 0 ]; then
                case $s in active|inactive|failed) break ;; esac
                [ "$sub" != auto-restart ] || break
              fi
              i=$((i + 1)); [ $i -lt 15 ] || { echo end=later; queue; break; }
              if [ $i -lt 7 ]; then sleep 0.02; else sleep 0.09; fi
            done
            if [ "$2" = active ] && [ "$s" = active ] && [ $i -lt 15 ]; then
              clock; began=$t before=$life
              load && recall && stamps && print || exit
              clock; left=$((25 - (t - began)))
              [ $left -ge 10 ] || left=0$left
              case $left in 0-*) ;; *) sleep "0.$left" ;; esac
              poll
              if [ "$life" = "$before" ]; then keep || exit; else echo end=died; fi
              if [ -f "$failed" ]; then
                echo "failed=$(failed_dependents | grep -vxF -f "$failed" | cut -d ' ' -f 1 | paste -s -d ' ')"
              fi
            fi
            printf '%s\\n' "$said"
            """;

    /**
     * Prints why systemd did not start a unit. The output is the unmet condition, or the word {@code requires}
     * followed by the required units that did not start, or nothing. $1 unit, $2 seconds of journal to search.
     * systemd unloads an unreferenced unit immediately, so the journal may be the only source, and before systemd 250
     * it omits the condition's name.
     */
    // The journal messages come from job_finish_and_invalidate() in systemd's job.c.
    static final String NOT_STARTED = """
        said=$(systemctl status --no-pager -l -n 0 -- "$1" | sed -n 's/^[^A-Za-z]*\\(.*\\) was not met$/\\1/p')
        if [ -z "$said" ]; then
          timeout 10 journalctl --sync 2>/dev/null
          log=$(journalctl -q --no-pager -o cat --since "-$2s" UNIT="$1")
          case $log in
          *"/start failed with result 'dependency'"*)
            idle= failed=
            for d in $(systemctl show -p Requires,Requisite,BindsTo -- "$1" | cut -d = -f 2); do
              case $(systemctl is-active -- "$d") in active) ;; failed) failed="$failed $d" ;; *) idle="$idle $d" ;; esac
            done
            said="requires${failed:-$idle}" ;;
          *)
            said=$(printf '%s\n' "$log" |
              sed -n 's/.* unmet condition check (\\(.*\\))\\.$/\\1/p; s/^Condition check resulted in .*/a condition/p') ;;
          esac
        fi
        printf '%s\n' "$said" | tail -n 1
        """;

    /**
     * Prints a unit's recent journal, possibly from several invocations. $1 unit, $2 seconds to
     * look back. Avoids {@code -u}, which misses exec errors because the process exits before
     * journald can attribute it to the unit.
     */
    static final String JOURNAL = """
        timeout 10 journalctl --sync 2>/dev/null
        # What the program said itself may come a moment later than that it ended.
        i=0
        while [ $i -lt 5 ] && [ -z "$(journalctl -q --no-pager -o cat -n 1 --since "-$2s" _SYSTEMD_UNIT="$1")" ]; do
          i=$((i + 1)); sleep 0.1
        done
        # With --since, -n selects the first lines instead of the last in some versions of systemd.
        journalctl -q --no-pager -o cat --since "-$2s" _SYSTEMD_UNIT="$1" + UNIT="$1" | tail -n 20
        """;

    /** Prints what systemd itself has logged about the unit $1 in the last $2 seconds. */
    static final String MANAGER_JOURNAL = """
        journalctl -q --no-pager -o cat --since "-$2s" UNIT="$1" | tail -n 20
        """;

    /**
     * Restores a unit's run state. $1 unit, $2 the previous InvocationID (empty if the unit was not running), $3
     * whether the process matched the files on disk, $4 the previous ActiveState. If this run installed the unit,
     * rollback has already deleted the unit file, so systemd accepts a stop request only while the unit is still
     * running.
     */
    static final String RESTORE_RUN_STATE =
            "# Brings a unit back to how it ran\n" + UnitQuery.COMMON + DEPENDENTS + """
                systemctl daemon-reload || exit
                load || exit
                # A queued job is about to change the state, so it must be replaced.
                case $state/$nl$say in *active/*"$nl"Job=[1-9]*) state=queued ;; esac
                if [ -z "$2" ]; then
                  [ "$state" != inactive ] || exit 0
                  systemctl stop -- "$u" || exit
                  # Else systemd would keep it, and not read a new file of that name.
                  [ "$4" = failed ] || systemctl reset-failed -- "$u" 2>/dev/null || :
                  exit
                fi
                if [ "$4" = activating ]; then
                  # Whether that start would have succeeded nobody knows: it is only begun again.
                  case $state/$invocation in active/"$2" | activating/"$2") exit 0 ;; esac
                  systemctl reset-failed -- "$u" 2>/dev/null
                  systemctl --no-block restart -- "$u"
                elif [ "$state" != active ] || [ "$invocation" != "$2" ]; then
                  systemctl reset-failed -- "$u" 2>/dev/null
                  systemctl restart -- "$u" || exit
                  sleep 0.5
                  load
                  [ "$state" = active ] || { echo "$u did not stay active" >&2; exit 1; }
                  remember
                  IFS=" $nl"
                  ! has_dependents "$with" || systemctl start -- $(list_dependents "$with") || exit
                  forget_dependents "$with"
                elif [ "$3" = same ]; then remember
                fi
                """;
}
