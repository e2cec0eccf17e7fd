# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Finds what runs the member. Each locate_ function fails if the member is not of its kind, and otherwise sets:
#   kind        unit, pod, or standalone for a container that no unit runs
#   pid, exe    the member's process, if it has one
#   main_pid    the process that started it, which may be the same
#   container   the description of its Docker or Podman container, if any
kind=unit pid='' exe='' container='' engine_pids=''

# Sets unit_properties to what systemd has loaded of unit $1, and a variable for each that the probes follow.
show_unit() {
  unit_properties=$(systemctl show -p Id,LoadState,ActiveState,SubState,UnitFileState,Job,MainPID,ControlGroup,InvocationID,NRestarts \
    -p Type,NotifyAccess,User,Group,WorkingDirectory,ExecStart,Environment,TimeoutStartUSec,TimeoutStopUSec,Result,Conflicts,ConflictedBy \
    -p InactiveExitTimestampMonotonic,ExecMainStartTimestampMonotonic,ActiveEnterTimestampMonotonic \
    -p FragmentPath,SourcePath,DropInPaths,EnvironmentFiles,NeedDaemonReload \
    -p RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- "$1") || {
    fact failed systemctl
    exit 1
  }
  unit_id=${1%.service}.service load_state='' active_state='' main_pid=0 control_group='' exec_start=''
  unit_file='' unit_source='' drop_ins='' environment_files='' has_dependents=''
  with_lines "$unit_properties" keep_properties
}

keep_properties() {
  local property value
  for property; do
    value=${property#*=}
    case ${property%%=*} in
    Id) unit_id=$value ;;
    LoadState) load_state=$value ;;
    ActiveState) active_state=$value ;;
    MainPID) main_pid=$value ;;
    ControlGroup) control_group=$value ;;
    ExecStart) exec_start=$exec_start$value$nl ;;
    FragmentPath) unit_file=$value ;;
    SourcePath) unit_source=$value ;;
    DropInPaths) drop_ins=$value ;;
    # systemd 219 omits the s.
    EnvironmentFiles | EnvironmentFile) environment_files=$environment_files${value% (ignore_errors=*}$nl ;;
    RequiredBy | RequisiteOf | BoundBy | ConsistsOf | PropagatesStopTo) [ -z "$value" ] || has_dependents=yes ;;
    esac
  done
}

# $1 the unit
locate_unit() {
  show_unit "$1"
  [ "$load_state" != not-found ] || return 1
  find_unit_process
}

find_unit_process() {
  find_etcd "$main_pid" "$control_group"
  find_unit_container "$unit_id" || :
}

locate_pod() {
  locate_manifest
  [ -n "$manifest" ] || return 1
  find_pod
  kind=pod main_pid=${pid:-0} unit_id=${manifest##*/}
}

# Looks for a container in place of the missing unit.
locate_container() {
  adopt_container "$unit_id" || { container='' && return 1; }
  if [ -n "$container_unit" ]; then locate_unit "$container_unit"; else kind=standalone main_pid=${pid:-0}; fi
}

# property KEY=VALUE   a property of the unit
# dependent UNIT HOW   an active unit that stops with it
# system STATE         systemctl is-system-running: during a boot, an inactive unit may be about to start
# parking DIR          where a stopped static pod's manifest would be, if there is neither unit nor manifest
report_unit() {
  facts property "$unit_properties"
  if [ -n "$has_dependents" ]; then find_dependents "$unit_id" && facts dependent "$dependent_lines"; fi
  if [ "$load_state" = not-found ] && [ -d "$folder" ]; then fact parking "$parking"; fi
  [ "$active_state" = active ] || report_boot
}

report_boot() { fact system "$(systemctl is-system-running 2>/dev/null)"; }

# manifest PATH        in the kubelet's directory, also while it is parked
# parked, stopping, returns_at_boot
# kubelet KEY=VALUE    a property of its unit
# distribution NAME    the Kubernetes distribution that owns the pod
# api_server running|down
report_pod() {
  fact manifest "$folder/${manifest##*/}"
  facts parked "$parked"
  [ ! -e "$stopping" ] || fact stopping yes
  [ ! -e "$boot_link" ] || fact returns_at_boot yes
  facts kubelet "$(systemctl show -p ActiveState,UnitFileState kubelet 2>/dev/null)"
  if find_distribution; then fact distribution "$distribution"; fi
  if [ -e "$folder/kube-apiserver.yaml" ]; then
    if grep -qsx kube-apiserver /proc/[0-9]*/comm; then fact api_server running; else fact api_server down; fi
  fi
  if [ -z "$pid" ] || [ -n "$parked" ]; then report_boot; fi
}

# container LINE       see EtcdContainer
# standalone           no unit runs the container
report_deployment() {
  facts container "$container"
  case $kind in
  unit) report_unit ;;
  pod) report_pod ;;
  standalone) fact standalone yes && { [ -n "$pid" ] || report_boot; } ;;
  esac
}

# elsewhere server PID PLACE DIR   an etcd that is not the member, with its open data directory; see OtherEtcdInstances
# $1 "all" to include proxies and the servers of workloads, if the member itself was not found
report_other_servers() {
  local process place cgroup open_data proxies=''
  scan_processes
  [ "${1:-}" != all ] || proxies=$proxy_pids
  for process in $server_pids $proxies; do
    if [ "$process" = "$pid" ] || ! may_run_etcd "$process"; then continue; fi
    find_supervisor "$process"
    [ "$supervisor" != workload ] || [ "${1:-}" = all ] || continue
    place=process
    while IFS= read -r cgroup; do
      case $cgroup in
      */user@*.service/*) cgroup=${cgroup#*/user@} && place="user:${cgroup%%.service*}" && break ;;
      *.service*) cgroup=${cgroup%%.service*} && place="unit:${cgroup##*/}" && break ;;
      esac
    done < "/proc/$process/cgroup"
    if [ -e "/proc/$process/ns/pid" ] && [ ! "/proc/$process/ns/pid" -ef /proc/self/ns/pid ]; then place=container; fi
    find_open_data "$process"
    fact elsewhere "server $process $place $open_data"
  done
} 2>/dev/null

# elsewhere managed NAME, elsewhere servers URLS   further hints at where a member is that was not found
report_other_instances() {
  if find_distribution; then fact elsewhere "managed $distribution"; fi
  sed -n 's/^ *- --etcd-servers=/elsewhere servers /p' /etc/kubernetes/manifests/kube-apiserver.yaml
  report_other_servers all
} 2>/dev/null
