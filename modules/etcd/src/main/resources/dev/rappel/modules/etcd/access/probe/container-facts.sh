# shellcheck shell=sh disable=SC2016,SC2034,SC2154,SC3043 # Go templates; ProbeScriptsTest checks the variables
# Describes a member in a Docker or Podman container.

# Runs the engine of $container. $1 the timeout in seconds
run_engine() {
  local seconds="$1" name="${container%%"$nl"*}"
  shift
  timeout "$seconds" "${name#engine }" "$@" 2>/dev/null < /dev/null
}

# Sets container if the unit, whose member is down, starts one.
# volume NAME=DIR   the engine's volumes, if the next start creates the container
find_stopped_container() {
  local name
  starts_container "$unit_id" || return 0
  case $unit_commands in
  *' run '*) ;;
  *compose\ *) find_created_container '' && return ;;
  *)
    name=$(printf '%s\n' "$unit_commands" | sed -n 's/.* start \(-[^ ]* \)*\([^ ;-][^ ;]*\).*/\2/p')
    [ -n "$name" ] && find_created_container "$name" && return
    ;;
  esac
  # It does not exist, so it has no name, and only its mounts matter.
  container="engine $unit_engine
$(grep -s '^mount ' "$container_note$unit_id")
$(printf '%s\n' "$unit_commands" | grep -oE -- ' (-v|--volume) /[^ :$]+:/[^ :$]+' | sed 's/^ [^ ]* \(.*\):\(.*\)/mount bind||\2|\1/')"
  run_engine 8 volume ls --format 'volume {{.Name}}={{.Mountpoint}}'
}

# Prints the unit's command for the engine, as it is on disk and as it was run.
engine_commands() {
  local client
  with_lines "$fetched_files" cat /dev/null
  printf '%s\n' "$exec_start"
  for client in $engine_pids; do
    find_supervisor "$client"
    [ "$cgroup_service" != "$unit_id" ] || tr '\0' ' ' < "/proc/$client/cmdline"
  done
} 2>/dev/null

# Reports the env files and the Quadlet volumes that those commands name.
report_engine_inputs() {
  local file
  while IFS= read -r file; do
    case $file in
    /dev/* | /proc/*) ;;
    /*) report_file container_input "$file" ;;
    ?*) [ -z "$unit_source" ] || report_file container_input "${unit_source%/*}/${file#./}" ;;
    esac
  done <<X
$(engine_commands | grep -v '^[[:space:]]*#' |
    grep -oE -- "(--env-file[= ]+|^EnvironmentFile=)[\"']?[./a-zA-Z][^ \"';]*|(^Volume|source|src)=[^:/,]+\.volume" | sed "s/^[^= ]*[= ]*[\"']*//")
X
}

# Sets host_path to where the host has the member's path $1. For a container, that is on a mount, or else below the root
# of its process.
find_on_host() {
  local inner type destination origin longest=0
  case $1 in /*) inner=$1 host_path=$1 ;; *) inner=${cwd%/}/$1 host_path=$cwd/$1 ;; esac
  [ -n "$container" ] || return 0
  host_path=${pid:+/proc/$pid/root$inner}
  while IFS='|' read -r type _ destination origin; do
    destination=${destination%/}
    case $type:$inner/ in "mount "*":$destination/"*) ;; *) continue ;; esac
    [ ${#destination} -gt "$longest" ] || continue
    longest=${#destination} host_path=${pid:+/proc/$pid/root$inner}
    [ -z "$origin" ] || host_path=${origin%/}${inner#"$destination"}
  done <<X
$container
X
}

# Like report_file, for a path inside the container.
report_container_file() {
  find_on_host "$2"
  [ -f "$host_path" ] || return 0
  case $host_path in
  # Only the container's own entrypoint changes such a file, at each start, so its times do not count.
  /proc/*) [ "$1" != config ] || report_content file config "$host_path" "$host_path" ;;
  *) host_path=$(readlink -f -- "$host_path") && report_file "$1" "$host_path" ;;
  esac
  [ "$host_path" = "$2" ] || fact link "$host_path|$2"
}

# Prints the only directory on the container's mounts that holds etcd's data, as the container sees it.
mounted_data() {
  local type destination origin file
  printf '%s\n' "$container" | while IFS='|' read -r type _ destination origin; do
    case $type:$origin in "mount "*:/?*) ;; *) continue ;; esac
    timeout 5 find "$origin/" -xdev -maxdepth 5 -path '*/member/snap/db' ! -path '*/restoring/*' -printf '/%P\n' 2>/dev/null |
      while IFS= read -r file; do printf '%s\n' "${destination%/}${file%/member/snap/db}"; done
  done | sed -n '1{$p;}'
}

# Reports, as for a process, the arguments and variables with which a stopped container was created.
# image_version VERSION   if its tag, such as latest, names none
report_created_container() {
  local name directory
  name=$(container_field name)
  [ -n "$name" ] || return 0
  report_arguments "$(run_engine 8 container inspect --format "{{.Path}}{{range .Args}}$nl{{.}}{{end}}" "$name")"
  with_lines "$(run_engine 8 container inspect --format "{{range .Config.Env}}{{.}}$nl{{end}}" "$name")" report_variables
  find_named_paths
  # The entrypoint, or etcd's default, has chosen the data directory.
  if [ -z "$data_paths$config_paths" ] && directory=$(mounted_data) && [ -n "$directory" ]; then
    report_variables "ETCD_DATA_DIR=$directory"
  fi
  container_field image | grep -qE ':v?[0-9]+\.[0-9]+\.[0-9]+[^:/]*(@.*)?$' ||
    run_engine 20 run --rm --network none --read-only --user 65534:65534 -e ETCD_UNSUPPORTED_ARCH="$go_arch" \
      --entrypoint etcd "$(container_field image_id)" --version | sed -n 's/^etcd Version: */image_version /p'
}

# open_wal DIR                     as the process sees it
# image ID NAME:TAG NAME@DIGEST    an image of the engine
# recorded LINE                    of container-record-image.sh
report_container() {
  if [ -n "$pid" ]; then
    find "/proc/$pid/fd" -lname '*.wal' -printf 'open_wal %l\n' 2>/dev/null | sed -n '1s,/[^/]*$,,p'
  else
    report_created_container
  fi
  [ "$kind" = unit ] || return 0
  report_engine_inputs
  run_engine 20 images --digests --no-trunc --format 'image {{.ID}} {{.Repository}}:{{.Tag}} {{.Repository}}@{{.Digest}}'
  file_facts recorded /var/lib/rappel/etcd/images
}
