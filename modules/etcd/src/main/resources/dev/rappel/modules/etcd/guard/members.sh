# shellcheck shell=sh disable=SC2154 # find_supervisor sets supervisor
# Lists the etcd members of this host. Needs no privileges; the functions of ProcessFinder and ShutdownState are loaded before it.
# $1: the configured unit; $2: containers that are about to be interrupted, separated by spaces; $3…: such units.
# Output:
#   member KIND UNIT STATE PIDS [OWNER]
#     KIND: unit, embedded (part of the unit's own process), pod (a static pod) or other (a container, a nested
#       system, or a process outside any unit)
#     STATE: active, changing (starting, stopping, or a job or shutdown is pending) or stopped
#     PIDS: the etcd server processes, separated by commas, or - if none was found
#     OWNER: the unit of the Kubernetes distribution that contains or restarts the member
#   contained UNIT
#     that member runs in a Docker or Podman container
#   affected UNIT
#     a unit that goes down with the interrupted ones; printed only if there is a member
need tr head sed grep cut date stat
configured=$1 stopping_containers=$2
shift 2
nl='
'
servers='' proxies=' ' processes='' container_clients=' ' embedded=''
for p in /proc/[0-9]*; do
  read -r name <"$p/comm" || continue
  case $name in
  etcd | etcd[0-9]* | etcd[-_.][0-9]* | etcd-v[0-9]*) client= ;;
  docker | docker-compose | podman) client=yes ;;
  k3s | k3s?server)
    need find 2>&3
    # k3s may use another datastore. Without privileges its open files are invisible, so it counts as a member.
    if [ -n "$(embedded_data "${p##*/}")" ] || { [ "$name" != k3s ] && [ ! -r "$p/fd" ]; }; then embedded="$embedded ${p##*/}"; fi
    continue
    ;;
  *) continue ;;
  esac
  find_supervisor "${p##*/}"
  where=$supervisor
  [ "$where" != workload ] || continue
  if [ -n "$client" ]; then
    container_clients="$container_clients$where "
    continue
  fi
  case $(tr '\0' ' ' <"$p/cmdline") in
  *' gateway '* | *' grpc-proxy '*) proxies="$proxies$where " ;;
  *)
    # A wrapper script may be named etcd too.
    case $(tr '\0' '\n' <"$p/cmdline" | head -n 1) in sh | bash | */sh | */bash | */dash) continue ;; esac
    processes="$processes $where=${p##*/}"
    case $nl$servers in *"$nl$where$nl"*) ;; *) servers=$servers$where$nl ;; esac
    ;;
  esac
done 3>&2 2>/dev/null

# Sets id, load and state.
show() {
  id=$1 load='' active='' job=''
  shown=$(systemctl show -p Id,LoadState,ActiveState,Job -- "$1") || {
    # A host may have no systemd, and without D-Bus only root can query it.
    status=$?
    [ ! -w /run/systemd/system ] || exit "$status"
    case $servers in *.service*) [ "$status" -lt 126 ] || exit "$status" ;; esac
  }
  while IFS='=' read -r key value; do
    case $key in Id) id=$value ;; LoadState) load=$value ;; ActiveState) active=$value ;; Job) job=$value ;; esac
  done <<X
$shown
X
  case $active/${job:-0} in
  active/0 | reloading/0) state=active ;;
  inactive/0 | failed/0 | /0) state=stopped ;;
  *) state=changing ;;
  esac
}

found=
member() {
  if [ -z "$found" ]; then
    found=yes halting=
    case $(shutdown_state) in SCHEDULED | DELAYED | STOPPING) halting=yes ;; esac
  fi
  if [ -n "$halting" ]; then set -- "$1" "$2" changing "$4" ${5:+"$5"}; fi
  echo "member $*"
}

# Prints the active services that seem to run etcd in a container: they mention etcd and use docker or podman.
wrappers() {
  { systemctl show -p Id,ActiveState,SubState,ExecStartPre,ExecStart,ExecStop -- '*.service' 2>/dev/null; echo; } |
    sed 's/--etcd-[^ ]*//g' | while IFS='=' read -r key value; do
    case $key in
    Id) service=$value ;;
    ActiveState) active=$value ;;
    SubState) sub=$value ;;
    Exec*) commands="$commands $value" ;;
    '')
      case $container_clients in *" $service "*) commands="$commands docker" ;; esac
      # A script that has exited may have started a detached container.
      case $service/$sub in *etcd*/exited) commands="$commands docker" ;; esac
      case $active/$service$commands in
      active/*etcd*) case $commands in *docker* | *podman*) echo "$service" ;; esac ;;
      esac
      service='' active='' sub='' commands=''
      ;;
    esac
  done
}

# Reports the servers that run outside any unit. Sets container to the unit that they are reported under, and
# container_units to the other units that may take them down.
outside_units() {
  container_units=
  if [ "$own_state" != stopped ] && [ -z "$(pids_in "$own")" ]; then
    container=$own own_pids=$1
    # Another unit may run one of several containers, such as Kubespray's etcd-events.
    case $1 in *,*) container_units=$(wrappers | tr '\n' ' ') ;; esac
  else
    case $nl$servers in *"${nl}docker$nl"* | *"${nl}podman$nl"*) container_units=$(wrappers | tr '\n' ' ') ;; esac
    case ${container_units% } in
    '' | *' '*) if [ "$own_state" = stopped ]; then container=$own; else return; fi ;;
    *) container=${container_units% } ;;
    esac
    member other "$container" active "$1"
  fi
  if [ -n "$(pids_in docker)" ]; then
    container_units="$container_units docker.service containerd.service snap.docker.dockerd.service"
  fi
}

# Prints the PIDs of the servers in the given places, separated by commas.
pids_in() {
  pids=
  for place; do
    for process in $processes; do
      [ "${process%=*}" != "$place" ] || pids=$pids,${process##*=}
    done
  done
  echo "${pids#,}"
}

# Succeeds if the container named $1 runs one of the servers with PIDs $2.
runs_server() {
  need timeout
  for runtime in docker podman; do
    container_id=$(timeout 10 "$runtime" container inspect -f '{{.Id}}' "$1" 2>/dev/null) || continue
    for pid in $(echo "$2" | tr , ' '); do
      if [ -n "$container_id" ] && grep -qsF "$container_id" "/proc/$pid/cgroup"; then return 0; fi
    done
  done
  return 1
}

# Prints the state of the static pod with PIDs $1. The kubelet takes a moment to react to a change of its manifest.
pod_state() {
  manifest=$(manifest_of etcd)
  changed=$(changed_at "${manifest:-$(manifest_directories | head -n 1)/etcd.yaml}")
  started=$(start_of "${1%%,*}" 2>/dev/null)
  age=$(($(date +%s) - changed))
  if [ "$age" -ge 0 ] && [ "$age" -lt 4 ] && [ -n "$started" ] && [ "${started%.*}" -lt "$changed" ]; then echo changing; else echo active; fi
}

show "$configured"
own=$id own_load=$load own_state=$state own_pids=- container='' container_units='' inside='' adopted=''
set -f
for where in $servers; do
  case $where in
  pod)
    pids=$(pids_in pod) owner=$(pod_owner)
    member pod "$own" "$(pod_state "$pids")" "$pids" ${owner:+"$owner"}
    ;;
  k0s*.service) show "$where" && member unit "$id" "$state" "$(pids_in "$where")" "$id" && adopted=$id ;;
  "$nested_systems") member other "$where" active "$(pids_in "$where")" ;;
  other | docker | podman) ;;
  *)
    pids=$(pids_in "$where")
    show "$where" && member unit "$id" "$state" "$pids"
    # Quadlet keeps the container in the unit's cgroup.
    if grep -qs libpod- "/proc/${pids%%,*}/cgroup"; then inside="$inside $id=$pids"; fi
    ;;
  esac
done
for pid in $embedded; do
  find_supervisor "$pid"
  case $supervisor in
  other) supervisor=k3s.service ;;
  *.service) ;;
  *) continue ;; # a cluster that runs in containers
  esac
  show "$supervisor"
  member embedded "$id" "$state" "$pid" "$id"
  servers=$servers$id$nl adopted=$id
done
outside=$(pids_in other docker podman)
[ -z "$outside" ] || outside_units "$outside"
case $nl$servers$proxies in
*"$nl$own$nl"* | *" $own "* | *"${nl}pod$nl"*) ;;
*)
  if [ "$own_load" = loaded ]; then
    member unit "$own" "$own_state" "$own_pids"
  elif has_kubelet && [ -n "$(manifest_of etcd)" ]; then
    member pod "$own" changing -
  fi
  ;;
esac

[ -n "$found" ] || exit 0
affected=$(print_affected "$@")
printf '%s\n' "$affected"
for contained in $inside ${container:+"$container=$outside"}; do
  adopted=${contained%=*}
  echo "contained $adopted"
  for name in $stopping_containers; do
    if runs_server "$name" "${contained##*=}"; then echo "affected $adopted"; fi
  done
done
# The modules use the configured unit's name for a member that they have found without it.
if [ "$own_load" = not-found ] && [ -n "$adopted" ]; then
  case $nl$affected$nl in *"${nl}affected $own$nl"*) echo "affected $adopted" ;; esac
fi
for unit in $container_units; do
  case $nl$affected$nl in *"${nl}affected $unit$nl"*) echo "affected $container" ;; esac
done
