# shellcheck shell=sh
# For each unit among the parameters, prints a line "--" and then lines NAME=VALUE; see UnitStatus.
# Only the log needs privileges.
# include: process-evidence.sh
set -f
for unit do
  echo --
  active='' pid=0 group='' restarts=0 invocation='' dependents=''
  while IFS='=' read -r key value; do
    case $key in
    ActiveState) active=$value ;;
    MainPID) pid=$value ;;
    NRestarts) restarts=$value ;;
    InvocationID) invocation=$value ;;
    ControlGroup) group=$value && continue ;;
    RequiredBy | RequisiteOf | BoundBy | ConsistsOf | PropagatesStopTo) dependents=$dependents${value:+ $value} && continue ;;
    esac
    printf '%s=%s\n' "$key" "$value"
  done <<END
$(systemctl show -p LoadState,ActiveState,SubState,Result,Type,Job,UnitFileState,TriggeredBy,InvocationID,NRestarts \
    -p MainPID,ControlGroup,ExecMainCode,ExecMainStatus,RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- "$unit")
END
  if [ "$pid" = 0 ]; then
    # Reads /proc, because in a container the cgroup file system may be mounted at another root than systemd reports.
    if [ -n "$group" ] && (set +f && grep -qsF -- "$group" /proc/[0-9]*/cgroup); then
      echo Populated=yes
    elif [ -n "$group" ] && processes_are_hidden && [ "$(systemctl show -p TasksCurrent -- "$unit")" != TasksCurrent=0 ]; then
      echo Populated=yes
    fi
    if [ "$active" = active ] && [ -n "$dependents" ]; then
      # shellcheck disable=SC2086 # a list of units
      systemctl list-units --state=failed --plain --full --no-legend --no-pager -- $dependents |
        while read -r dependent _; do printf 'FailedDependent=%s\n' "$dependent"; done
    fi
  fi
  if [ "$active" != active ] || [ "$pid" = 0 ] || [ "$restarts" != 0 ]; then
    # After an automatic restart, the cause of the crash precedes the lines of the new process.
    newer=0
    [ "$active" != active ] || [ "$restarts" = 0 ] || [ -z "$invocation" ] ||
      newer=$(journalctl -q -b -n 200 -o cat --no-pager "_SYSTEMD_INVOCATION_ID=$invocation" | wc -l)
    journalctl -q -b -n $((newer + 10)) -o cat --no-pager -u "$unit" | sed -n '1,10s/^/Log=/p'
  fi
done 2>/dev/null
