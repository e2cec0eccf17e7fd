# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# The search for etcd's processes. It starts no program for a process that is not etcd's.

# Sets flat to the content of file $1 without its NULs and newlines. That is enough to rule out a word, and unlike tr it
# starts no process.
read_flat() {
  local line=''
  flat=''
  while IFS= read -r line; do flat=$flat$line; done < "$1"
  flat=$flat$line
} 2>/dev/null

# Sets server_pids, proxy_pids, k3s_pids, and engine_pids for the clients and monitors of container engines. Needs no
# privileges.
scan_processes() {
  local process name arguments named_etcd=''
  server_pids='' proxy_pids='' k3s_pids='' engine_pids=''
  for process in /proc/[0-9]*; do
    read -r name < "$process/comm" || continue
    case $name in
    etcd | etcd[0-9]* | etcd[-_.][0-9]* | etcd-v[0-9]*) named_etcd="$named_etcd ${process##*/}" ;;
    docker | docker-compose | podman | conmon) engine_pids="$engine_pids ${process##*/}" ;;
    k3s | k3s?server) k3s_pids="$k3s_pids ${process##*/}" ;;
    esac
  done 2>/dev/null
  for process in $named_etcd; do
    # An interpreter or a subcommand precedes the flags.
    read_flat "/proc/$process/cmdline"
    case ${flat%%--*} in *sh* | *gateway* | *grpc-proxy*) arguments=$(tr '\0' ' ' < "/proc/$process/cmdline") ;; *) arguments='' ;; esac
    # A wrapper script may be named etcd too.
    case /${arguments%% *} in */sh | */bash | */dash) continue ;; esac
    case $arguments in
    *' gateway '* | *' grpc-proxy '*) proxy_pids="$proxy_pids $process" ;;
    *) server_pids="$server_pids $process" ;;
    esac
  done 2>/dev/null
}

# Sets pid and exe if process $1 is seen to run a binary of etcd, which takes its user's privileges.
select_process() {
  local binary
  binary=$(readlink "/proc/$1/exe") || return 1
  case ${binary##*/} in etcd*) pid=$1 exe=$binary ;; *) return 1 ;; esac
}

# Succeeds unless process $1 is seen to run another binary.
may_run_etcd() {
  local pid exe
  [ ! -e "/proc/$1/exe" ] || select_process "$1"
}

# Sets pid and exe to the etcd of a unit, also behind a wrapper script. $1 the unit's MainPID, $2 its ControlGroup
find_etcd() {
  local processes process
  pid='' exe=''
  if [ "${1:-0}" = 0 ] || select_process "$1" || [ -z "$2" ]; then return 0; fi
  processes=$(cat "/sys/fs/cgroup$2/cgroup.procs" "/sys/fs/cgroup/systemd$2/cgroup.procs" \
    "/sys/fs/cgroup/unified$2/cgroup.procs" 2>/dev/null)
  for process in $processes; do
    if select_process "$process"; then break; fi
  done
}

# Sets pid and exe to the etcd of a static pod, and uid to the pod's UID.
find_pod() {
  local process
  pid='' exe='' uid=''
  scan_processes
  for process in $server_pids; do
    find_supervisor "$process"
    if [ "$supervisor" = pod ] && select_process "$process"; then uid=$cgroup_uid && break; fi
  done
}

# Sets binary_pids to the processes that run one of the files $@, under whatever name.
find_binary_users() {
  local process file
  binary_pids=''
  for process in /proc/[0-9]*; do
    for file; do
      if [ "$process/exe" -ef "$file" ]; then binary_pids="$binary_pids ${process##*/}" && break; fi
    done
  done
}

# Sets open_data to the directory of the database that process $1 has mapped, whatever its configuration says by now.
find_open_data() {
  local file
  open_data=''
  while read -r _ _ _ _ _ file; do
    case $file in */member/snap/db) open_data=${file%/member/snap/db} && break ;; esac
  done 2>/dev/null < "/proc/$1/maps"
}

# Prints the data directory of the etcd that runs inside process $1, if there is one.
embedded_data() {
  find "/proc/$1/fd" -lname '*/member/snap/db' -printf '%l\n' 2>/dev/null | sed -n '1s|/member/snap/db$||p'
}

# Sets distribution to the Kubernetes distribution that brings its own etcd. Fails if the host has none.
find_distribution() {
  distribution=''
  [ ! -d /etc/kubernetes/static-pod-resources/etcd-certs ] || distribution=OpenShift
  [ ! -d /var/lib/k0s/etcd/member ] || distribution=k0s
  [ ! -d /var/lib/rancher/k3s/server/db/etcd ] || distribution=k3s
  [ ! -d /var/lib/rancher/rke2/server/db/etcd ] || distribution=RKE2
  [ -n "$distribution" ]
}
