# shellcheck shell=sh
# Prints "PRESENCE ACTIVE_STATE INVOCATION_ID" for a unit; see UnitProcesses.Presence. Needs no privileges.
# $1 unit
active='' sub='' pid=0 group='' job='' triggers='' result='' invocation=''
while IFS='=' read -r key value; do
  case $key in
  ActiveState) active=$value ;;
  SubState) sub=$value ;;
  MainPID) pid=$value ;;
  ControlGroup) group=$value ;;
  Job) job=$value ;;
  TriggeredBy) triggers=$value ;;
  Result) result=$value ;;
  InvocationID) invocation=$value ;;
  esac
done <<X
$(systemctl show -p ActiveState,SubState,MainPID,ControlGroup,Job,TriggeredBy,Result,InvocationID -- "$1" 2>/dev/null)
X

# Reads /proc, because in a container the cgroup file system may be mounted at another root than systemd reports.
is_populated() {
  [ -n "$group" ] && grep -qsF -- "$group" /proc/[0-9]*/cgroup
}

presence=UNKNOWN
if [ "$sub" = auto-restart ] || [ "$sub" = auto-restart-queued ]; then
  presence=NONE
elif [ "${job:-0}" = 0 ]; then
  case $active in
  active | reloading | refreshing)
    if [ "$pid" != 0 ]; then presence=MAIN; elif is_populated; then presence=CGROUP_ONLY; else presence=NONE; fi
    ;;
  # A service that is started on demand may exit when it is idle.
  inactive) [ -n "$triggers" ] || presence=NONE ;;
  failed) presence=NONE ;;
  deactivating) [ "$result" = success ] || presence=NONE ;;
  esac
fi
echo "$presence ${active:-unknown} $invocation"
