# shellcheck shell=sh disable=SC2034,SC2154 # shares its variables with containers.sh and discover.sh
# The parts of discover.sh for a member in a Docker or Podman container.

# Looks for a container in place of the missing unit $u. One that no unit runs is reported in systemd's terms.
adopt() {
  if [ -n "$(managed_by)" ] || ! adopt_container "$u"; then
    container=
  elif [ -n "$container_unit" ]; then
    u=$container_unit
    show_unit
  else
    standalone=yes kept_container=yes runs=active/running
    # Between two crashes there is no process, but the engine is about to start the next one.
    [ -n "$pid" ] || case $(container_field status) in
    running | restarting | paused) runs=activating/auto-restart ;;
    *) runs=inactive/dead ;;
    esac
    show="Id=$u
LoadState=loaded
ActiveState=${runs%/*}
SubState=${runs#*/}
MainPID=${pid:-0}
UnitFileState=enabled
Standalone=yes"
  fi
}

# Sets container if unit $id runs its member in one. Sets kept_container if that container exists although the member is down.
unit_container() {
  find_unit_container "$id"
  [ -z "$pid" ] && starts_container "$id" || return 0
  case $unit_commands in
  *' run '*) ;;
  *compose\ *) find_created_container '' && kept_container=yes && return ;;
  *)
    name=$(printf '%s\n' "$unit_commands" | sed -n 's/.* start \(-[^ ]* \)*\([^ ;-][^ ;]*\).*/\2/p')
    [ -n "$name" ] && find_created_container "$name" && kept_container=yes && return
    ;;
  esac
  # The next start creates the container, so only its mounts matter.
  container="engine $unit_engine
$(grep -s '^mount ' "$container_note$id")
$(printf '%s\n' "$unit_commands" | grep -oE -- ' (-v|--volume) /[^ :$]+:/[^ :$]+' | sed 's/^ [^ ]* \(.*\):\(.*\)/mount bind||\2|\1/')"
  timeout 8 "$unit_engine" volume ls --format 'volume {{.Name}}={{.Mountpoint}}' 2>/dev/null < /dev/null
}

# Replaces the unit that Quadlet has generated, and rewrites at each daemon-reload, with the files that it is made from.
quadlet_sources() {
  case $source in *.container) ;; *) return ;; esac
  fragment=$source
  dropins="$(echo "$source.d"/*.conf) $dropins"
}

# Reports the env files and the Quadlet volumes that the unit's command names, on disk or as it was run.
container_inputs() {
  while IFS= read -r f; do
    case $f in /dev/* | /proc/*) ;; /*) text input "$f" ;; ?*) [ -z "$source" ] || text input "${source%/*}/${f#./}" ;; esac
  done <<X
$({
    # shellcheck disable=SC2086 # several files
    cat /dev/null $texts
    printf '%s\n' "$starts"
    for client in $clients; do
      service_of "$client"
      [ "$service" != "$id" ] || tr '\0' ' ' < "/proc/$client/cmdline"
    done
  } 2>/dev/null | grep -v '^[[:space:]]*#' |
    grep -oE -- "(--env-file[= ]+|^EnvironmentFile=)[\"']?[./a-zA-Z][^ \"';]*|(^Volume|source|src)=[^:/,]+\.volume" | sed "s/^[^= ]*[= ]*[\"']*//")
X
}

# Sets path to where the host has path $1 of the container: on a mount, or else below the root of its process.
on_host() {
  case $1 in /*) inner=$1 ;; *) inner=${cwd%/}/$1 ;; esac
  path=${pid:+/proc/$pid/root$inner} longest=0
  while IFS='|' read -r kind _ destination origin; do
    destination=${destination%/}
    case $kind:$inner/ in "mount "*":$destination/"*) ;; *) continue ;; esac
    [ ${#destination} -gt "$longest" ] || continue
    longest=${#destination} path=${pid:+/proc/$pid/root$inner}
    [ -z "$origin" ] || path=${origin%/}${inner#"$destination"}
  done <<X
$container
X
}

# Like text, for a file that etcd itself opens.
member_text() {
  [ -n "$container" ] || { text "$@"; return; }
  on_host "$2"
  [ -f "$path" ] || return 0
  case $path in
  # Only the container's own entrypoint changes such a file, at each start.
  /proc/*) [ "$1" != config ] || say text "config 600,root:root,0,0 $(base64 -w0 < "$path") $path" ;;
  *) path=$(readlink -f -- "$path") && text "$1" "$path" ;;
  esac
  [ "$path" = "$2" ] || say link "0 $path $2"
}

# Prints the arguments and variables with which the container was created, as discover.sh does for a process.
created_command() {
  # shellcheck disable=SC2016 # a Go template
  created=$(timeout 8 "$(container_field engine)" container inspect --format '{{.Path}}
{{range .Args}}{{.}}
{{end}}{{range .Config.Env}}environ {{.}}
{{end}}' "$(container_field name)" 2>/dev/null < /dev/null)
  entrypoint=${created%%"$nl"*}
  printf '%s\n' "$created" | {
    set -f
    found='' variables='' script=''
    argument() { if [ -n "$found" ]; then say cmdline "$1"; else case /$1 in */etcd) found=yes ;; esac; fi; }
    say cmdline etcd
    while IFS= read -r entry; do
      case $entry in 'environ ETCD_'*) variables=yes && printf '%s\n' "$entry" ;; 'environ '*) variables=yes ;; esac
      if [ -n "$variables" ] || [ -z "$entry" ]; then continue; fi
      # The script of `sh -c`
      case $found/$entry in /*' '*) script=yes ;; esac
      if [ -z "$script" ]; then argument "$entry"; else for word in $entry; do [ "$word" = "\\" ] || argument "$word"; done; fi
    done
  }
  case /$entrypoint in */etcd) ;; *) say entrypoint "$entrypoint" ;; esac
}

# Prints the only directory on the container's mounts that holds etcd's data, as the container sees it.
mounted_data() {
  printf '%s\n' "$container" | while IFS='|' read -r kind _ destination origin; do
    case $kind:$origin in "mount "*:/?*) ;; *) continue ;; esac
    timeout 5 find "$origin/" -xdev -maxdepth 5 -path '*/member/snap/db' ! -path '*/restoring/*' -printf '/%P\n' 2>/dev/null |
      while IFS= read -r f; do printf '%s\n' "${destination%/}${f%/member/snap/db}"; done
  done | sed -n '1{$p;}'
}

# Reports the options and the version of a container that exists, but has no process.
stopped_options() {
  next=
  while read -r k a; do
    case $k:$a in
    cmdline:-*=*) l=${a#-} l=${l#-} next= && given "${l%%=*}" "${l#*=}" ;;
    cmdline:-*) next=${a#-} next=${next#-} ;;
    cmdline:*) given "$next" "$a" && next= ;;
    environ:*) given "${a%%=*}" "${a#*=}" ;;
    esac
    say "$k" "$a"
  done <<X
$(created_command)
X
  # The entrypoint, or etcd's default, has chosen the data directory.
  if [ -z "$datas$configs" ] && a=$(mounted_data) && [ -n "$a" ]; then
    given ETCD_DATA_DIR "$a"
    say environ "ETCD_DATA_DIR=$a"
  fi
  # A tag such as latest names no version.
  container_field image | grep -qE ':v?[0-9]+\.[0-9]+\.[0-9]+[^:/]*(@.*)?$' ||
    say image_version "$(timeout 20 "$(container_field engine)" run --rm --network none --read-only --user 65534:65534 \
      -e ETCD_UNSUPPORTED_ARCH="$go" --entrypoint etcd "$(container_field image_id)" --version 2>/dev/null < /dev/null |
      sed -n 's/^etcd Version: *//p')"
}

# Reports the container, its WAL, and the images that its engine has.
report_container() {
  printf '%s\n' "$container" | sed 's/^/container /'
  if [ -n "$pid" ]; then
    say open_wal "$(find "/proc/$pid/fd" -lname '*.wal' -printf '%l\n' 2>/dev/null | sed -n '1s,/[^/]*$,,p')"
    # The engine may relabel the mounted files before it starts the process.
    began "$(cat "/proc/$pid/stat")"
    relabelled=$((${clock%.*} - (now - ticks) / 100))
  fi
  if [ -z "$pid" ] && [ -n "$kept_container" ]; then stopped_options; fi
  [ -z "$standalone" ] || return 0
  timeout 20 "$(container_field engine)" images --digests --no-trunc \
    --format 'image {{.ID}} {{.Repository}}:{{.Tag}} {{.Repository}}@{{.Digest}}' 2>/dev/null < /dev/null
  sed 's/^/recorded /' /var/lib/rappel/etcd/images 2>/dev/null
}

# Like ask. The container's binary is not trusted on the host, so it runs as nobody.
ask_as_nobody() {
  timeout 10 chroot --userspec=65534:65534 --groups=65534 / env -i ETCD_UNSUPPORTED_ARCH="$go" /proc/self/fd/3 "$2" \
    3< "$1" 2>/dev/null < /dev/null | sed -n 's/^etcd Version: *//p'
}
