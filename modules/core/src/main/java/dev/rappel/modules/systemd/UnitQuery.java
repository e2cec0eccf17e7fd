package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ShellResource;

/**
 * The script that reads the state of a unit. It prefers shell builtins, because each process
 * started costs 1 to 2 ms per host and task.
 */
final class UnitQuery {
    private UnitQuery() {}

    /**
     * Shared shell functions. $1 is the unit, and READS lists the files from the task's {@code reads} argument, one
     * per line.
     *
     * <p>{@code load} reads the systemd properties and sets {@code files} to the files that the unit is started from,
     * including missing ones. {@code reload} is {@code yes} if the unit needs a daemon-reload, and {@code triggered}
     * if only a unit that it triggers needs one.
     *
     * <p>The files that a process was started from are recorded under {@code /run/rappel/units} with the unit's
     * InvocationID. If there is no record, file timestamps are used instead. A {@code stamp} is a file's ctime,
     * device, inode and size, and is used to detect whether the file has changed since it was hashed. The record
     * contains the InvocationID with a hash of all file contents, then the stamps, then a separator line, and finally
     * each stamp with its file's hash.
     */
    static final String COMMON = UnreadUnitFiles.SCRIPT + """
        u=$1
        note=/run/rappel/units/$u
        nl='
        '
        # Adds files: single ones, those that a pattern stands for, and all in a folder. $1 their names, a line each
        add() {
          IFS=$nl; set +f
          for f in $1; do
            if [ -d "$f" ]; then
              folders=$folders$nl$(find "$f" -type d) files=$files$nl$(find -L "$f" -type f)
            else files=$files$nl$f
            fi
          done
          IFS=' '
        }
        load() {
          all=$(systemctl show -p Id,Names,LoadState,ActiveState,SubState,UnitFileState,MainPID \\
            -p NeedDaemonReload,FragmentPath,SourcePath,Result,InvocationID,Type,RemainAfterExit \\
            -p ExecMainStartTimestampMonotonic,ActiveEnterTimestampMonotonic,InactiveExitTimestampMonotonic \\
            -p Triggers,TriggeredBy,NRestarts,Job,CanReload \\
            -p ExecMainCode,ExecMainStatus \\
            -p TimeoutStopUSec,TimeoutStartUSec,TimeoutUSec \\
            -p WantedBy,RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo \\
            -p DropInPaths,EnvironmentFiles,ExecStartPre,ExecStart,ExecStartPost -- "$u") || return
          say= bad= state= sub= reload= pid= main= restarts=0 needed= entered= inactive_until= invocation= known= files= folders= program= real=
          names=$u fragment= triggers= triggered= enabled= made= own=${READS:-}
          IFS=$nl; set -f
          for l in $all; do
            v=${l#*=}
            case $l in
            DropInPaths=*) known=$v; continue ;;
            EnvironmentFiles=*) own=$own$nl${v%%" (ignore_errors="*}; continue ;;
            ExecStart*)
              case $l in ExecStart=*) [ -n "$program" ] || { v=${v#"{ path="}; program=${v%%" ;"*}; } ;; esac
              # A command line may hold a password, so only those that may control a unit are printed.
              case $l in *systemctl* | *"service "*) ;; *) continue ;; esac ;;
            Names=?*) names=$v ;;
            # It failed and its file went: whatever lies there now, only a reload makes systemd look at it.
            LoadState=error) reload=yes ;;
            LoadState=bad-setting) bad=yes ;;
            LoadState=not-found)
              # A generator makes a unit of such a file, once systemd is told to read its files.
              for f in /etc/containers/systemd/"${u%.service}".container /etc/init.d/"${u%.service}"; do
                [ ! -f "$f" ] || l=LoadState=loaded made=generated reload=yes files=$files$nl$f
              done ;;
            ActiveState=*) state=$v ;;
            SubState=*) sub=$v ;;
            UnitFileState=*) enabled=$v ;;
            NeedDaemonReload=yes) reload=yes ;;
            MainPID=*) pid=$v ;;
            NRestarts=?*) restarts=$v ;;
            RequiredBy=* | RequisiteOf=* | BoundBy=* | ConsistsOf=* | PropagatesStopTo=*) needed=$needed${v:+ $v}; continue ;;
            ExecMainStartTimestampMonotonic=*) main=$v ;;
            ActiveEnterTimestampMonotonic=*) entered=$v ;;
            InactiveExitTimestampMonotonic=*) inactive_until=$v ;;
            InvocationID=*) invocation=$v ;;
            FragmentPath=*) fragment=$v files=$files$nl$v ;;
            # All mounts are made of one file.
            SourcePath=/etc/fstab) ;;
            SourcePath=*) files=$files$nl$v ;;
            Triggers=*) triggers=$v ;;
            TriggeredBy=*) triggered=$v ;;
            esac
            say=$say$l$nl
          done
          IFS=' '
          for f in $known; do files=$files$nl$f; done
          set +f
          unread "$names" "$fragment" "$known"
          for f in $unread; do files=$files$nl$f reload=yes; done
          if [ -n "$triggers" ] && [ "$reload" != yes ]; then
            IFS=$nl
            for l in $(systemctl show -p Names,FragmentPath,DropInPaths,NeedDaemonReload -- $(IFS=' '; printf '%s\\n' $triggers)); do
              case $l in
              Names=*) names=${l#*=} ;;
              FragmentPath=*) fragment=${l#*=} ;;
              DropInPaths=*) IFS=' '; unread "$names" "$fragment" "${l#*=}"; IFS=$nl; [ -z "$unread" ] || reload=triggered ;;
              NeedDaemonReload=yes) reload=triggered ;;
              esac
            done
          fi
          add "$own"
          [ -n "$program" ] || return 0
          # As readlink -f does it, which is needed only where the file itself is a link.
          case $program in
          /*/*) cd -P -- "${program%/*}" 2>/dev/null && real=${PWD%/}/${program##*/}; cd / ;;
          esac
          [ -n "$real" ] && [ ! -L "$real" ] || real=$(readlink -f -- "$program")
          files=$files$nl$program
          [ "$real" = "$program" ] || files=$files$nl$real
        }
        # What systemd does not like about the unit; with the places in its files last.
        complaint() {
          said=$(systemd-analyze verify -- "$u" 2>&1 | grep -F -- "$u")
          printf '%s\n' "$said" | grep -v '^/'
          printf '%s\n' "$said" | grep '^/'
        }
        # What says "now" is a pipe that is made for it: its time and the files' are of one clock. The coreutils of
        # Ubuntu 25.10 have fractions of a second only in %z, not in %.9Z.
        stamps() {
          there= gone=
          IFS=$nl; set -f
          for f in $files; do
            if [ -f "$f" ]; then there=$there$nl$f; else gone=${gone}file:$f=none$nl; fi
          done
          IFS=' ' read -r up _ < /proc/uptime
          stamp=$(IFS= read -r l < /proc/self/stat; echo "$l"; TZ=UTC0 stat -L --printf 'file:%n=%z %d %i %s\\n' - -- $there <&1)
          born=${stamp%%"$nl"*}
          stamp=${stamp#*"$nl"}
          now=${stamp%%"$nl"*}
          stamp=${stamp#"$now"}$nl$gone
          now=${now#*=}
          now=${now%% +*}
        }
        # Adds the links on the way to a file that is there, also those among its folders: current in /opt/current/app.
        follow() {
          at=$1
          while :; do
            d=$at top=
            while [ -n "$d" ]; do [ ! -L "$d" ] || top=$d; d=${d%/*}; done
            [ -n "$top" ] || return 0
            case $links$nl in *"$nl$top$nl"*) ;; *) links=$links$nl$top ;; esac
            to=$(readlink -- "$top")
            case $to in /*) ;; *) to=${top%/*}/$to ;; esac
            at=$to${at#"$top"}
          done
        }
        # Sets age to how long before that pipe a process was started, in hundredths of a second. The kernel tells both
        # by one clock; in some containers /proc/uptime has another one.
        age() {
          { IFS= read -r l < "/proc/$1/stat"; } 2>/dev/null && tick "$l" && age=$tick && tick "$born" && age=$((tick - age))
        }
        tick() { IFS=' '; set -f; set -- ${1##*") "}; [ $# -gt 19 ] && shift 19 && tick=$1; }
        # What was noted of this very life of the unit; hashes are good for any.
        recall() {
          kept= noted=
          [ -r "$note" ] || return 0
          while IFS= read -r l; do kept=$kept$l$nl; done < "$note"
          case $kept in "$invocation "*) noted=${kept%%"$nl"*} ;; esac
        }
        # Sets print, and hashes: those of single files.
        print() {
          text= hashes=
          IFS=$nl; set -f
          for f in $(printf '%s\\n' $files | sort -u); do
            h=none
            if [ -f "$f" ]; then
              s=${stamp#*"${nl}file:$f="}
              s=file:$f=${s%%"$nl"*}
              case $kept in
              *"$nl$s sha256="*) h=${kept#*"$nl$s sha256="} h=${h%%"$nl"*} ;;
              *) h=$(sha256sum < "$f") h="${h%% *}  -" ;;
              esac
              hashes=$hashes$s\\ sha256=$h$nl
            fi
            text=$text$f$nl$h$nl
          done
          print=$(printf %s "$text" | sha256sum)
          print=${print%% *}
        }
        keep() {
          (umask 022 && { [ -d /run/rappel/units ] || mkdir -p /run/rappel/units; } &&
            printf '%s %s%s--\\n%s' "$invocation" "$print" "$stamp" "$hashes" > "$note.new" &&
            mv -f "$note.new" "$note")
        }
        remember() { recall && stamps && print && keep; }
        """;

    /**
     * Prints this unit's failed dependents with their failure times, except those with a pending
     * job. For example, Debian's {@code postgresql} runs nothing itself and stays active even if
     * {@code postgresql@16-main} fails.
     */
    static final String FAILED_DEPENDENTS = """
        failed_dependents() {
          [ -n "$needed" ] || return 0
          (IFS=' '; set -f; systemctl show -p Id,ActiveState,StateChangeTimestampMonotonic,Job -- $needed; echo) |
            while IFS= read -r l; do
              case $l in
              Id=*) id=${l#*=} ;;
              ActiveState=*) state=${l#*=} ;;
              StateChangeTimestampMonotonic=*) changed=${l#*=} ;;
              Job=[1-9]*) state= ;;
              '') [ "$state" != failed ] || echo "$id $changed"; state= ;;
              esac
            done
        }
        """;

    /** Prints the state of a unit. $1 unit, then drop-in names. */
    static final String OBSERVE = "# How a unit is\n" + ShellResource.PRIVACY + COMMON + DependentUnits.SCRIPT + """
        load || exit
        recall
        stamps
        # Where links lead on the way to a file: who changes it there changes this one.
        for f in $files; do
          at=$f
          while [ -L "$at" ] && [ -e "$at" ]; do
            to=$(readlink -- "$at")
            case $to in /*) at=$to ;; *) at=${at%/*}/$to ;; esac
            echo "way:$at=$f"
          done
          if cd -P -- "${at%/*}/" 2>/dev/null && [ "${PWD%/}/${at##*/}" != "$at" ]; then
            echo "way:${PWD%/}/${at##*/}=$f"
          fi
        done
        cd /
        since=$main
        # One that forks has no main process while it starts.
        [ "${pid:-0}" != 0 ] || { since=$entered; [ "$state" != activating ] || since=$inactive_until; }
        printf '%ssince=%s\\nnow=%s\\nup=%s\\n%s\\n' "$say" "${since:-0}" "$now" "$up" "$stamp"
        [ -z "$reload" ] || echo "NeedDaemonReload=$reload"
        # Nothing starts it again where its socket or timer is stopped as well.
        case $state/$triggered in
        inactive/?*) (IFS=' '; systemctl is-active --quiet -- $triggered) || echo TriggeredBy= ;;
        esac
        # What systemd has not read it does not know. Some units do not start with the host themselves: what
        # Also= names does, or an init script's links say it.
        case $reload,$enabled in
        *,indirect)
          also=$(sed -n 's/^Also= *//p' "$fragment" | tr ' ' '\\n')
          if [ -n "$also" ]; then
            case $nl$(systemctl is-enabled -- $also 2>/dev/null)$nl in
            *"${nl}disabled$nl"*) enabled=disabled ;;
            *) enabled=enabled ;;
            esac
          fi ;;
        yes,* | *,generated)
          now=$(systemctl is-enabled -- "$u" 2>/dev/null)
          case $now in '' | not-found) enabled=${enabled:-$made} ;; *) enabled=$now ;; esac ;;
        esac
        echo "UnitFileState=$enabled"
        case $state/$needed in active/?* | activating/?* | reloading/?*)
          dependents "$u" | while IFS=' ' read -r d way; do echo "with:$d=$way"; done ;;
        esac
        # Seen at a good moment, a service that ends again and again looks like any other.
        if [ "$restarts" -ge 2 ] && [ "$state" != inactive ] && [ "$state" != failed ] &&
           { ! age "${pid:-0}" || [ "$age" -lt 6000 ]; }; then
          echo "loops=$restarts"
          journalctl -q --no-pager -o cat -n 50 -u "$u" 2>/dev/null |
            sed -n 's/.*Main process exited, code=\\([a-z]*\\), status=\\([0-9]*\\).*/ended=\\1 \\2/p' | tail -n 1
        fi
        if [ -n "$bad" ]; then
          complaint | paste -s -d '|' | sed 's/^/bad=/'
        fi
        if [ -n "$noted" ]; then
          case $kept in
          "$noted$stamp--$nl"*) print=${noted##* } ;;
          *) print ;;
          esac
          printf 'note=%s\\nprint=%s\\n' "$noted" "$print"
        else
          [ "${pid:-0}" = 0 ] || ! age "$pid" || echo "age=$age"
          IFS=$nl links=
          for f in $there; do follow "$f"; done
          # A removed file has no time of its own, but its backup has.
          for f in ${READS:-}; do
            set +f
            for backup in /var/lib/rappel/backup${f%/*}/.${f##*/}.rappel-before-*[0-9a-f]; do
              removed=${backup#/var/lib/rappel/backup} removed=${removed%.rappel-before-*}
              [ ! -e "$backup" ] || [ -e "${removed%/.*}/${removed##*/.}" ] || links=$links$nl$backup
            done
            set -f
          done
          [ -z "$links$folders" ] || TZ=UTC0 stat --printf 'own:%n=%z\\n' -- $links $folders
        fi
        if [ "${pid:-0}" != 0 ]; then
          if [ -n "$real" ] && [ "/proc/$pid/exe" -ef "$real" ]; then echo exe=same
          elif exe=$(readlink "/proc/$pid/exe"); then
            disk=${exe% (deleted)}
            case ${disk##*/} in
            # An old file that is kept for a way back.
            .*.rappel-before*)
              d=${disk##*/} d=${d#.} disk=${disk%/*} disk=${disk#/var/lib/rappel/backup}
              case $disk in */.rappel-backup*) disk=${disk##*/.rappel-backup} disk=${disk#"${disk%%/*}"} ;; esac
              disk=$disk/${d%.rappel-before*} ;;
            esac
            if [ "$exe" = "$disk" ]; then echo exe=same
            elif [ "$(sha256sum < "/proc/$pid/exe")" = "$(sha256sum < "$disk")" ]; then echo exe=same
            else echo exe=other
            fi
          # Of one that has just ended root sees none either.
          elif [ "$(id -u)" != 0 ]; then echo exe=hidden
          fi
        fi
        case $u in *.socket)
          t=$(systemctl show -p Triggers -- "$u")
          IFS=' '
          for t in ${t#*=}; do
            ! systemctl is-active --quiet "$t" || echo "served=$t"
          done
          ;;
        esac
        shift
        for n in "$@"; do
          f=/etc/systemd/system/$u.d/$n
          [ ! -f "$f" ] || echo "dropin:$n=$(base64 -w0 < "$f")"
          [ ! -f "$f" ] || echo "stamp:$n=$(stat -c %i/%.9Y -- "$f")"
          [ ! -f "$f" ] || ! is_private "$f" || echo "private:$n=yes"
        done
        """;
}
