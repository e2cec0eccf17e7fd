# shellcheck shell=sh disable=SC2154,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Reports every etcd server of the host, and what supervises it. Needs no privileges. scan_processes comes first.
shown_units=''

# Succeeds if the host has a trace of etcd. This runs on every changed host, so it starts no process. $1 the unit
may_have_member() {
  local directory name="${1%.service}"
  for directory in /etc /run /usr/lib /lib /usr/local/lib; do
    if [ -e "$directory/systemd/system/$name.service" ] || [ -e "$directory/systemd/system/${name%%@*}@.service" ]; then return 0; fi
  done
  [ -e /etc/kubernetes/manifests/etcd.yaml ] || [ -n "$server_pids$proxy_pids" ]
}

# Sets load_state and active_state. $1 the unit
# unit NAME ID LOAD_STATE ACTIVE_STATE JOB
report_unit_state() {
  local shown status key value id="$1" job=''
  ! has_line "$shown_units" "$1" || return 0
  shown=$(systemctl show -p Id,LoadState,ActiveState,Job -- "$1") || {
    # A host may have no systemd, and without D-Bus only root can query it.
    status=$?
    [ ! -w /run/systemd/system ] || exit "$status"
    case $supervisors in *.service*) [ "$status" -lt 126 ] || exit "$status" ;; esac
  }
  load_state='' active_state=''
  while IFS='=' read -r key value; do
    case $key in Id) id=$value ;; LoadState) load_state=$value ;; ActiveState) active_state=$value ;; Job) job=$value ;; esac
  done <<X
$shown
X
  shown_units=$shown_units$id$nl
  fact unit "$1 $id ${load_state:--} ${active_state:-inactive} ${job:-0}"
}

# Succeeds if a cgroup of process $1 has $2 in its name.
has_cgroup() {
  local cgroup
  while IFS= read -r cgroup; do
    case $cgroup in *"$2"*) return 0 ;; esac
  done 2>/dev/null < "/proc/$1/cgroup"
  return 1
}

# Sets supervisors, pod_pid, and contained_pids to the servers that may be in a container.
# server PID SUPERVISOR, proxy PID SUPERVISOR   see find_supervisor
# unit_container PID   in a container inside the cgroup of its unit, as with Quadlet
report_processes() {
  local process
  supervisors='' pod_pid='' contained_pids=''
  for process in $server_pids; do
    find_supervisor "$process"
    case $supervisor in
    workload) continue ;;
    pod) pod_pid=${pod_pid:-$process} ;;
    other | docker | podman) contained_pids="$contained_pids $process" ;;
    *.service) if has_cgroup "$process" libpod-; then contained_pids="$contained_pids $process" && fact unit_container "$process"; fi ;;
    esac
    fact server "$process $supervisor"
    supervisors=$supervisors$supervisor$nl
  done
  for process in $proxy_pids; do
    find_supervisor "$process"
    fact proxy "$process $supervisor"
  done
}

# embedded PID UNIT   k3s with etcd as its datastore
report_embedded() {
  local process name
  for process in $k3s_pids; do
    need find
    read -r name 2>/dev/null < "/proc/$process/comm" || continue
    # Without privileges its open files are invisible, so a server counts as a member.
    [ -n "$(embedded_data "$process")" ] || { [ "$name" != k3s ] && [ ! -r "/proc/$process/fd" ]; } || continue
    find_supervisor "$process"
    # Any other belongs to a cluster that runs in containers.
    case $supervisor in other) supervisor=k3s.service ;; *.service) ;; *) continue ;; esac
    fact embedded "$process $supervisor"
    supervisors=$supervisors$supervisor$nl
  done
}

# The commands of the host's services may hold secrets, so they are searched here.
# wrapper UNIT   an active service that seems to run etcd in a container: it mentions etcd, and uses docker or podman
report_wrapper_units() {
  local process name key value engine_units='' service='' active='' sub='' commands=''
  for process in $engine_pids; do
    # A monitor stays in the cgroup of whatever has started a detached container.
    if read -r name 2>/dev/null < "/proc/$process/comm" && [ "$name" != conmon ]; then
      find_supervisor "$process"
      engine_units=$engine_units$supervisor$nl
    fi
  done
  { systemctl show -p Id,ActiveState,SubState,ExecStartPre,ExecStart,ExecStop -- '*.service' 2>/dev/null; echo; } |
    sed 's/--etcd-[^ ]*//g' | while IFS='=' read -r key value; do
    case $key in
    Id) service=$value ;;
    ActiveState) active=$value ;;
    SubState) sub=$value ;;
    Exec*) commands="$commands $value" ;;
    '')
      if has_line "$engine_units" "$service"; then commands="$commands docker"; fi
      # A script that has exited may have started a detached container.
      case $service/$sub in *etcd*/exited) commands="$commands docker" ;; esac
      case $active/$service$commands in
      active/*etcd*) case $commands in *docker* | *podman*) fact wrapper "$service" ;; esac ;;
      esac
      service='' active='' sub='' commands=''
      ;;
    esac
  done
}

# interrupted PID   a server in one of the containers whose names $1 lists
report_interrupted() {
  local name engine id process
  for name in $1; do
    need timeout
    for engine in docker podman; do
      if ! id=$(timeout 10 $engine container inspect -f '{{.Id}}' "$name" 2>/dev/null) || [ -z "$id" ]; then continue; fi
      for process in $contained_pids; do
        if has_cgroup "$process" "$id"; then fact interrupted "$process"; fi
      done
    done
  done
}

# pod_owner UNIT, and in seconds since the epoch: manifest_changed TIME, pod_started TIME, clock TIME
report_running_pod() {
  facts pod_owner "$(pod_owner)"
  fact manifest_changed "$(changed_at "${manifest:-$(manifest_directories | head -n 1)/etcd.yaml}")"
  facts pod_started "$(start_of "$pod_pid" 2>/dev/null)"
  fact clock "$(date +%s)"
}

# $1 the configured unit, which is the first "unit"; $2 the containers and $3… the units that are about to be interrupted
# manifest PATH    of a static pod
# shutdown STATE   see ShutdownState
# affected UNIT    goes down with the interrupted ones
report_servers() {
  local unit manifest='' configured="$1" containers="$2"
  shift 2
  need tr head sed grep cut date stat
  report_processes
  report_embedded
  report_unit_state "$configured"
  if [ -n "$pod_pid" ] || { [ "$load_state" != loaded ] && has_kubelet; }; then manifest=$(manifest_of etcd); fi
  [ -n "$supervisors$manifest" ] || [ "$load_state" = loaded ] || return 0
  facts manifest "$manifest"
  [ -z "$pod_pid" ] || report_running_pod
  # Listing all services is slow, and needless if the configured unit is up for the only server.
  if [ -n "$contained_pids" ] && { [ "$active_state" != active ] || [ -n "${supervisors#*"$nl"}" ]; }; then report_wrapper_units; fi
  set -f
  for unit in $supervisors; do
    case $unit in *.service) report_unit_state "$unit" ;; esac
  done
  [ -z "$contained_pids" ] || report_interrupted "$containers"
  print_affected "$@"
  read_shutdown_state
  fact shutdown "$shutdown"
}
