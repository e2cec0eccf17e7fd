# shellcheck shell=sh disable=SC2034,SC2154,SC3013,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Finds an etcd that runs in a Docker or Podman container, and the unit that runs the container.

# Followed by a unit's name, the file that describes its member's container as it was before Rappel last stopped it.
container_note=/var/lib/rappel/etcd/container.

# Sets container_id and engine if process $1 is in a container, but neither in a pod nor in a nested system.
container_of() {
  local line parent field value nested
  container_id='' engine=docker
  [ ! "/proc/$1/root" -ef / ] || return 1
  while IFS= read -r line; do
    case $line in
    *kubepods* | *docker[/-]*/*.service | *libpod*/*.service) return 1 ;;
    *libpod*) engine=podman ;;
    esac
    line=${line%/container} line=${line%.scope} line=${line##*[-:/]}
    [ ${#line} != 64 ] || container_id=$line
  done < "/proc/$1/cgroup"
  parent=0
  while read -r field value _ nested; do
    case $field in PPid:) parent=$value ;; NSpid:) [ -z "$nested" ] || return 1 ;; esac
  done < "/proc/$1/status"
  # With --cgroups=disabled, only Podman's monitor has the ID.
  if [ -z "$container_id" ] && read -r line < "/proc/$parent/comm" && [ "$line" = conmon ]; then
    engine=podman container_id=$(tr '\0' '\n' < "/proc/$parent/cmdline" | sed -n '/^-c$/{n;p;q;}')
  fi
  [ -n "$container_id" ]
} 2>/dev/null

# Prints what EtcdContainer parses. $1 the engine, $2 the container's name or ID
# shellcheck disable=SC2016 # a Go template
describe_container() {
  timeout 8 "$1" container inspect --format "engine $1"'
name {{.Name}}
image {{.Config.Image}}
image_id {{.Image}}
status {{.State.Status}}
auto_remove {{.HostConfig.AutoRemove}}
labels {{json .Config.Labels}}
network {{json .NetworkSettings}}
{{range .Mounts}}mount {{.Type}}|{{.Name}}|{{.Destination}}|{{.Source}}
{{end}}{{range $path, $options := .HostConfig.Tmpfs}}mount tmpfs||{{$path}}|
{{end}}' "$2" 2>/dev/null < /dev/null
}

# Prints field $1 of the description in $container.
container_field() { printf '%s\n' "$container" | sed -n "s,^$1 /*,,p"; }

is_script() { [ -f "$1" ] && [ "$(head -c 2 2>/dev/null < "$1")" = '#!' ]; }

# Succeeds if unit $1 starts a container. Sets unit_engine, and unit_commands to its commands and its script on one line.
starts_container() {
  local script
  unit_commands=$(systemctl show -p ExecStart -p ExecStop -- "$1" 2>/dev/null)
  script=${unit_commands#*ExecStart=*path=} script=${script%% *}
  if is_script "$script"; then
    unit_commands="$unit_commands $(grep -v '^[[:space:]]*#' "$script")"
  fi
  unit_commands=" $(printf '%s\n' "$unit_commands" | tr -s '\\"=\047[:space:]' ' ')"
  case $unit_commands in
  *' start --all '*) return 1 ;;
  *[/\ ]podman\ *) unit_engine=podman ;;
  *[/\ ]docker\ * | *[/\ ]docker-compose\ *) unit_engine=docker ;;
  *) return 1 ;;
  esac
  case $unit_commands in *' run '* | *' start '* | *' up '*) ;; *) return 1 ;; esac
}

# Succeeds if process $1, an engine's client or Podman's monitor, runs the container in $container.
runs_container() {
  local arguments options
  arguments=" $(tr '\0=' '  ' < "/proc/$1/cmdline")"
  case $arguments in
  *' exec '* | *' --exec-attach '*) return 1 ;;
  *" -c $container_id "*) ;;
  *' start '*" $container_name " | *" start $container_name " | *" attach $container_name " | *" wait $container_name ") ;;
  *' run '*)
    # What follows the image belongs to etcd, which has a --name too.
    options=${arguments%%" $(container_field image) "*}
    case $options in
    *' --name '*) options=${options#* --name } && [ "${options%% *}" = "$container_name" ] ;;
    *) [ "$options" != "$arguments" ] && [ "$(count "$containers")" = 1 ] ;;
    esac
    ;;
  *) return 1 ;;
  esac
} 2>/dev/null

# Sets container_unit to the unit that runs the container in $container, if any. $1 the configured unit
find_container_unit() {
  local client service
  container_unit=
  for client in $engine_pids; do
    find_supervisor "$client"
    service=$cgroup_service
    if [ -n "$service" ] && runs_container "$client" && starts_container "$service"; then
      # A detached container may stay in the cgroup of whatever started it, such as rc-local.service.
      if [ "$service" = "$1" ] || [ "$(systemctl show -p MainPID -- "$service")" != MainPID=0 ]; then
        container_unit=$service
        return
      fi
    fi
  done
  starts_container "$1" || return 0
  case $unit_commands in
  *" --name $container_name "* | *" start $container_name "* | *" stop $container_name "*) container_unit=$1 ;;
  *'compose '*)
    case $(count "$containers")/$container in 1/*compose.project*) container_unit=$1 ;; esac
    ;;
  esac
}

# shellcheck disable=SC2086 # counts the words
count() { set -- $1; echo $#; }

# A member in a crash loop may exit at any moment after it was listed. A zombie has no arguments.
has_exited() { ! grep -qs . "/proc/$1/cmdline"; }

# Sets containers to the etcd servers in containers, and native if there are others.
list_containers() {
  local process
  containers='' native='' pid='' exe=''
  scan_processes
  for process in $server_pids; do
    if is_nested "$process" || ! may_run_etcd "$process"; then continue; fi
    if container_of "$process"; then containers="$containers $process"; elif ! has_exited "$process"; then native=yes; fi
  done
}

# Sets pid, exe, container, container_name and container_unit for the server $2. $1 the configured unit
select_container() {
  container_of "$2" || return 1
  pid=$2 exe=$(readlink "/proc/$2/exe")
  # Root cannot inspect a rootless container.
  container=$(describe_container "$engine" "$container_id") || container="engine $engine"
  container_name=$(container_field name) container_name=${container_name:-$container_id}
  find_container_unit "$1"
}

# Looks for the container that unit $1 runs, or with $2, for the one of that name. Call list_containers first.
find_container() {
  local server
  for server in $containers; do
    select_container "$1" "$server" || continue
    if [ -n "$2" ]; then [ "$container_name" != "$2" ] || return 0; else [ "$container_unit" != "$1" ] || return 0; fi
  done
  pid='' exe='' container='' container_unit=''
  return 1
}

# Completes find_etcd for the running unit $1: sets container if its member is in one, and then also pid and exe.
find_unit_container() {
  container='' container_unit=''
  if [ -z "$pid" ]; then
    starts_container "$1" && list_containers && find_container "$1" ''
  elif container_of "$pid"; then
    containers='' engine_pids=''
    select_container "$1" "$pid"
    container_unit=$1
  fi
}

is_loaded_unit() { [ "$(systemctl show -p LoadState -- "$1" 2>/dev/null)" = LoadState=loaded ]; }

# Prints "ENGINE NAME" for each container that would run an etcd server, whatever its state. $1 its name, or empty for any
# shellcheck disable=SC2016 # a Go template
list_created_servers() {
  local each_engine ids
  for each_engine in docker podman; do
    command -v "$each_engine" > /dev/null || continue
    ids=${1:-$(timeout 8 "$each_engine" ps -aq)}
    # shellcheck disable=SC2086 # several containers
    [ -z "$ids" ] || timeout 8 "$each_engine" container inspect $ids \
      --format '{{.Name}} {{json .Path}} {{json .Args}} {{range .Config.Env}}{{printf "%.5s " .}}{{end}}' |
      grep -E '^[^ ]* (.*["/ ]etcd[" ]|.* ETCD_ )' | grep -vE '^/?k8s_|etcd[cu]tl|[" ](gateway|grpc-proxy|--?version)[" ]' |
      sed "s,^/*\([^ ]*\) .*,$each_engine \1,"
  done 2>/dev/null < /dev/null
}

# Sets container to the only etcd server that has been created with the name $1, or with any name if that is empty.
find_created_container() {
  # shellcheck disable=SC2046 # an engine and a name for each
  set -- $(list_created_servers "$1")
  # Where docker is a script that runs Podman, both list the container.
  if [ $# = 4 ] && [ "$2" = "$4" ] && docker --version 2>/dev/null | grep -qi podman; then shift 2; fi
  [ $# = 2 ] && container=$(describe_container "$1" "$2")
}

# Sets container_unit to the only enabled unit that starts a container, has "etcd" in its name, and $1 in its commands.
only_container_unit() {
  local candidate
  container_unit=
  command -v docker > /dev/null || command -v podman > /dev/null || return 1
  for candidate in $(systemctl list-unit-files --no-legend '*etcd*.service' 2>/dev/null | sed -n 's/^\([^ ]*\)  *\(enabled\|generated\).*/\1/p'); do
    starts_container "$candidate" || continue
    case $unit_commands in *etcd[cu]tl*) ;; *"$1"*) container_unit="$container_unit $candidate" ;; esac
  done
  container_unit=${container_unit# }
  [ "$(count "$container_unit")" = 1 ] || { container_unit= && return 1; }
}

# Like find_created_container, but also sets container_unit if a unit starts that container.
adopt_stopped_container() {
  find_created_container "$1" || { container= && return 1; }
  only_container_unit " $(container_field name) " || :
}

# Finds the member of a host that has no unit $1: the container of that name or, for the default name, the host's only
# etcd. Sets container_unit if a unit runs it. Otherwise sets container, and pid and exe unless it is stopped.
adopt_container() {
  local note noted_name noted_engine
  list_containers
  find_container "$1" "${1%.service}" && return
  # A member that is down must not be replaced by whichever other etcd is running.
  for note in "$container_note$1" "$container_note"*; do
    [ -f "$note" ] || continue
    [ "$note" = "$container_note$1" ] || [ "$1" = etcd.service ] || continue
    if is_loaded_unit "${note#"$container_note"}"; then
      container_unit=${note#"$container_note"}
      return
    fi
    container=$(cat "$note") noted_name=$(container_field name) noted_engine=$(container_field engine)
    find_container "$1" "$noted_name" && return
    container=$(describe_container "$noted_engine" "$noted_name") || continue
    # A unit may have taken the container over since, and be about to start its process.
    only_container_unit " $noted_name " || :
    return
  done
  container=
  [ "$1" = etcd.service ] || { adopt_stopped_container "${1%.service}"; return; }
  # The units of Flatcar and kolla-ansible
  for container_unit in etcd-member.service kolla-etcd-container.service; do
    if [ "$(systemctl is-enabled "$container_unit" 2>/dev/null)" = enabled ] && starts_container "$container_unit"; then return; fi
  done
  container_unit=
  [ -z "$native" ] || return 1
  adopt_stopped_container etcd && return
  if [ -n "$containers" ]; then
    [ "$(count "$containers")" = 1 ] || return 1
    select_container "$1" "${containers# }" && return
    has_exited "${containers# }" || return 1
  fi
  only_container_unit '' || adopt_stopped_container ''
}
