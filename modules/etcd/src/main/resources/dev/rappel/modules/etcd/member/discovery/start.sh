# Stops what runs and starts what is installed, and waits until it serves; or only stops it.
# What requires a member (kube-apiserver, flanneld) is stopped with it. The one job that restarts it starts them again,
# but only if it serves: so those that ran are remembered, and run again before the next member is touched.
# $1 unit, $2 seconds to serve, $3 restart, or start where it does not run, or stop, or back: start what ran before, and
# leave it running whatever it does: there is nothing better to put in its place. $4 is the version that will start, for
# those who must know before anything stops, and $5 seconds to stop. With launch as $3, it only waits for the process
# include: ./close-clients.sh
# include: /dev/rappel/modules/etcd/access/probe/log-files.sh

u=$1 how=$3 keep= stops=${5:-$2}
[ "$how" != back ] || how=start keep=yes
launch=
[ "$how" != launch ] || how=start launch=yes
# Sets t to the uptime: not the time of day, which may jump.
now() {
  read -r up _ < /proc/uptime
  t=${up%.*}
}
drop=/run/systemd/system/$u.d
ran=requires/$u
patient=
# Of all drop-ins, the one whose name sorts last decides. Earlier releases may have left theirs.
own=$drop/~rappel-start.conf former=$drop/99-rappel-start.conf
[ ! -e "$own" ] && [ ! -e "$former" ] || patient=left
# systemd would end a member that takes long to read its data before it has said that it serves. What it is told
# here counts for a start that is under way; most starts are over before that is worth a daemon-reload.
# $1 how long it may take, $2 what else is to be said of it
patience() {
  patient=yes
  if mkdir -p "$drop" && printf '[Service]\nTimeoutStartSec=%s\n%s\n' "$1" "$2" > "$own"; then
    systemctl daemon-reload
  fi
}
# Without it systemd would end the start. Nobody waits for it here any more, so it goes by itself once the member
# serves; systemd before 231 keeps it until the host is started anew.
endless_patience() {
  patience infinity "ExecStartPost=-+/bin/sh -c 'rm -f $own $former; rmdir $drop; systemctl --no-block daemon-reload'"
}
# Extends the timeout beyond the $1 seconds that the member has, and reads it back.
extend() {
  limit=$(($1 + 10))
  patience "${limit}s"
  look
  span "$start_timeout"
  [ "$seconds" = 0 ] || [ "$seconds" -ge "$limit" ] ||
    echo "unextended Rappel could not extend TimeoutStartSec, which is $start_timeout"
}
# Sets seconds to the time span $1 of systemctl show, or to 0 if it has no limit.
span() {
  seconds=0
  for part in $1; do
    number=${part%%[!0-9]*}
    case $part in
    *ms | *us) seconds=$((seconds + 1)) ;;
    *min) seconds=$((seconds + number * 60)) ;;
    *[0-9]s) seconds=$((seconds + number)) ;;
    *[0-9]h) seconds=$((seconds + number * 3600)) ;;
    *) seconds=0 && return ;;
    esac
  done
}
calm() {
  [ -n "$patient" ] || return 0
  rm -f "$own" "$former"
  rmdir "$drop" 2>/dev/null
  systemctl daemon-reload
}
trap calm EXIT
# Sets active, sub, restarts, job (0 for none), and main: when the newest process was started.
look() {
  active='' sub='' restarts=0 job=0 main=0 reload=no fragment='' dropins='' start_timeout='' result='' main_pid=0 notify=''
  while IFS='=' read -r k v; do
    case $k in
    ActiveState) active=$v ;;
    SubState) sub=$v ;;
    NRestarts) restarts=$v ;;
    Job) job=${v:-0} ;;
    ExecMainStartTimestampMonotonic) main=$v ;;
    NeedDaemonReload) reload=$v ;;
    FragmentPath) fragment=$v ;;
    TimeoutStartUSec) start_timeout=$v ;;
        Result) result=$v ;;
    MainPID) main_pid=$v ;;
    NotifyAccess) notify=$v ;;
    DropInPaths) dropins=$v ;;
    esac
  done <<X
$(systemctl show "$u" -p ActiveState,SubState,NRestarts,Job,ExecMainStartTimestampMonotonic,NeedDaemonReload \
  -p FragmentPath,DropInPaths,TimeoutStartUSec,Result,MainPID,NotifyAccess)
X
}
# systemd ignores the notification of an etcd that is not the main process, and the unit stays "activating" while its
# member serves. The caller then asks the member.
never_gets_ready() {
  [ "$start_limit" = 0 ] && [ "$notify" != all ] && read -r name <"/proc/$main_pid/comm" || return
  case $name in etcd*) return 1 ;; esac
} 2>/dev/null
# Those that systemd has started again, or is about to, are only waited for.
again() {
  has_dependents "$ran" || return 0
  limit=$1
  # shellcheck disable=SC2046 # several units
  set -- $(list_dependents "$ran")
  systemctl reset-failed "$@" 2>/dev/null
  said=$(timeout "$limit" systemctl start "$@" 2>&1)
  for d in "$@"; do
    case $(systemctl is-active "$d") in inactive | failed | deactivating)
      printf '%s\nwhy it was stopped as a dependent of %s and failed to start again\n%s\n' "$d" "$u" "$said"
      timeout 10 journalctl --sync 2>/dev/null
      journalctl -q -o cat --no-pager -n 20 -u "$d" 2>/dev/null
      exit 4
      ;;
    esac
  done
  # For served.sh, which may stop them again.
  mkdir -p /run/rappel/requires && printf '%s\n' "$@" > "/run/rappel/$ran.done"
  forget_dependents "$ran"
}
look
unread "$u" "$fragment" "$dropins"
[ "$reload$unread" = no ] || { systemctl daemon-reload && look; } || exit
if [ "$how" != start ]; then
  [ "$how" = stop ] || { forget_dependents "$ran"; [ ! -e "/run/rappel/$ran.done" ] || rm -f "/run/rappel/$ran.done"; }
  add_dependents "$ran" "$(requiring "$u")" || exit
fi
# A unit that waits for its next try is not started by a start.
do=$how
[ "$do/$sub" != start/auto-restart ] || do=restart
# A boot during the rollback may have started it before the last file was restored.
case $keep/$active in yes/active | yes/activating) do=restart ;; esac
# One that failed too often is refused.
[ "$do" = stop ] || systemctl reset-failed "$u" 2>/dev/null
# A short timeout would be over before the loop below extends it.
span "$start_timeout"
start_limit=$seconds

if [ "$launch" = yes ]; then endless_patience
elif [ "$do" != stop ] && [ "$seconds" -gt 0 ] && [ "$seconds" -lt 15 ]; then extend "$2"; fi
case $do/$active in restart/active | stop/active) close_clients_after_stop ;; esac
now
old=$main began=$t why= requested= grace=0
end=$((began + stops))
# The usual restart is over within a few seconds, and needs no polling if no deadline can expire until then. The job
# goes on when systemctl is killed. Only the unit's state tells how it has ended.
blocking=5
case $do/$sub/$job/$start_timeout in restart/running/0/*min* | restart/running/0/infinity | restart/running/0/0)
  if [ "$stops" -gt $blocking ] && [ "$2" -gt $blocking ]; then
    requested=yes
    timeout $blocking systemctl restart "$u" 2>/dev/null || {
      # The stop may have taken most of that time, which must not count against the start.
      grace=$blocking
      look
      [ "$sub/$job/$main" != "running/0/$old" ] && [ -n "$sub" ] || requested=
    }
  fi
  ;;
esac
[ -n "$requested" ] || systemctl --no-block "$do" "$u" || exit
while :; do
  sleep 0.02
  look
  now
  ends=
  case $do/$active in
  stop/inactive | stop/failed) exit 0 ;;
  stop/*) ends=yes ;;
  restart/active | restart/reloading | restart/deactivating)
    [ "$main" != "$old" ] || [ "$job" = 0 ] || ends=yes ;;
  esac
  if [ -n "$ends" ]; then
    began=$t grace=0
    [ "$t" -ge "$end" ] || continue
    systemctl --no-block stop "$u"
    echo "$u did not stop within ${stops}s"
    exit 1
  fi
  if [ "$main" != "$old" ] || [ "$job" = 0 ]; then
    case $active/$sub/$restarts in
    active/running/* | active/exited/*) break ;;
    failed/* | */auto-restart/* | */*/[1-9]*)
      case $result in
      timeout) why="systemd ended the start after TimeoutStartSec, which is $start_timeout" ;;
      oom-kill) why="the kernel killed it for lack of memory" ;;
      watchdog | protocol | resources) why="systemd ended the start with the result $result" ;;
      *) why="it exited right after starting" ;;
      esac
      break
      ;;
        activating/start/*)
      [ -n "$launch" ] || [ "$t" -lt $((began + 2)) ] || ! never_gets_ready || launch=unready
      if [ -n "$launch" ]; then
        [ "$launch" = unready ] || trap - EXIT
        # shellcheck disable=SC2046 # several units
        ! has_dependents "$ran" || { systemctl --no-block start $(list_dependents "$ran") && forget_dependents "$ran"; }
        exit
      fi
      ;;
    inactive/*) [ "$job" != 0 ] || { why="it exited without an error"; break; } ;;
    esac
  fi
  if [ "$t" -ge $((began + grace + $2)) ]; then
    why="it did not become ready within $2s; it may lack a quorum, or need a longer etcd_start_deadline to load its data and catch up"
    break
  fi
  [ "$patient" = yes ] || [ "$t" -lt $((began + 2)) ] || extend "$2"
  if [ -n "$patient" ]; then sleep 0.1; else sleep 0.03; fi
done
if [ -z "$why" ]; then
  again "$2"
  exit 0
fi
# All since the start: systemd may have tried once more by now, and that try may not have said why yet. The journal
# may still be writing what a program said before it ended. One second more, for these are whole ones.
timeout 10 journalctl --sync 2>/dev/null
now
log=$(journalctl -q -o cat --no-pager --since "@$(($(date +%s) - t + began - 1))" -u "$u" 2>/dev/null | tail -n 400
  tail_log_files "$u")
if [ -z "$keep" ]; then systemctl --no-block stop "$u"
elif [ "$active" = activating ]; then
  endless_patience
  trap - EXIT
  why="$why; the unit is still starting"
fi
printf 'why %s\n' "$why"
[ -z "$keep" ] || echo "$u: $why" >&2
printf '%s\n' "$log"
exit 3
