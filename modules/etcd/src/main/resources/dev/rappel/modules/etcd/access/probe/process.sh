# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Reports the member's process or, if it has none, its deployment. $1 the unit
# include: ./containers.sh
# include: ./deployment.sh
# include: ./process-facts.sh

# A member that a Kubernetes distribution runs can be queried, although Rappel cannot change it.
locate_distribution() {
  find_pod
  if [ -n "$pid" ]; then kind=pod main_pid=$pid && return; fi
  find_distribution
  case $unit_id/$distribution in
  etcd.service/k3s) locate_unit k3s || : ;;
  etcd.service/k0s) locate_unit k0scontroller || : ;;
  *) return 1 ;;
  esac
}

# embedded_config PATH   the file that k3s writes for its etcd at each start
select_embedded() {
  local directory
  directory=$(embedded_data "$main_pid")
  if [ -n "$directory" ] && [ -f "$directory/config" ]; then pid=$main_pid && fact embedded_config "$directory/config"; fi
}

# Succeeds if one of the files $@, as the process sees them, has changed since it started.
any_changed() {
  local file
  for file; do
    case $file in /*) ;; *) file=$cwd/$file ;; esac
    [ "$(stat -L -c %Y -- "/proc/$pid/root$file" 2>/dev/null || echo 0)" -le $((started + 1)) ] || return 0
  done
  return 1
}

# listening ADDRESS      a socket of the process, as in /proc/net/tcp
report_sockets() {
  local files address state inode
  files=$(ls -l "/proc/$pid/fd")
  grep -hs ' 0A ' "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" | while read -r _ address _ state _ _ _ _ _ inode _; do
    case $state$files in 0A*"socket:[$inode]"*) fact listening "$address" ;; esac
  done
}

# isolated               the container has a network of its own
# supervised KIND UNIT   see kind in deployment.sh
report_running() {
  fact supervised "$kind $unit_id"
  report_process
  facts container "$container"
  if [ -n "$container" ] && [ ! "/proc/$pid/ns/net" -ef /proc/self/ns/net ]; then fact isolated yes; fi
  case $command_line$variables in *config-file* | *ETCD_CONFIG_FILE=*)
    # An edited file no longer says where the process listens.
    report_clock
    # shellcheck disable=SC2119 # no files
    find_named_paths
    if with_lines "$config_paths" any_changed; then report_sockets; fi
    ;;
  esac
  report_other_servers
  report_access "$pid"
}

# include: ./log-files.sh

# journal LINE            of a unit that has failed; one that was merely stopped has no error to show
report_missing() {
  report_deployment
  if [ "$load_state" = not-found ]; then
    report_other_instances
  elif [ "$main_pid" != 0 ]; then
    report_other_instances
    # Without permission, the search finds nothing.
    report_access "$main_pid"
  else
    report_other_servers
    if [ "$active_state" != active ] && [ "$active_state" != inactive ]; then
      { journalctl -q -o cat --no-pager -n 200 -u "$unit_id" 2>/dev/null; tail_log_files "$unit_id"; } | sed 's/^/journal /'
    fi
  fi
}

need cat readlink tr grep sed head date stat ls id timeout
report_user
locate_unit "$1" || locate_pod || locate_distribution || locate_container
if [ -z "$pid" ] && [ "$main_pid" != 0 ]; then select_embedded; fi
if [ -n "$pid" ]; then report_running; else report_missing; fi
