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
    standalone=yes runs=inactive/dead
    [ -z "$pid" ] || runs=active/running
    show="Id=$u
LoadState=loaded
ActiveState=${runs%/*}
SubState=${runs#*/}
MainPID=${pid:-0}
UnitFileState=enabled
Standalone=yes"
  fi
}

# Sets container if unit $id runs its member in one. Of a member that is down, only the mounts matter.
unit_container() {
  find_unit_container "$id"
  [ -z "$pid" ] && starts_container "$id" || return 0
  container="engine $unit_engine
$(grep -s '^mount ' "$container_note$id")
$(printf '%s\n' "$unit_commands" | grep -oE -- ' (-v|--volume) /[^ :$]+:/[^ :$]+' | sed 's/^ [^ ]* \(.*\):\(.*\)/mount bind||\2|\1/')"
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

# Reports the options of a stopped container that no unit runs. An entrypoint other than etcd could override them.
stopped_options() {
  # shellcheck disable=SC2016 # a Go template
  created=$(timeout 8 "$(container_field engine)" container inspect --format '{{.Path}}
{{range .Args}}cmdline {{.}}
{{end}}{{range .Config.Env}}environ {{.}}
{{end}}' "$(container_field name)" 2>/dev/null < /dev/null)
  case /${created%%"$nl"*} in */etcd) say cmdline etcd ;; *) return ;; esac
  next=
  while read -r k a; do
    case $k:$a in
    cmdline:-*=*) l=${a#-} l=${l#-} next= && given "${l%%=*}" "${l#*=}" ;;
    cmdline:-*) next=${a#-} next=${next#-} ;;
    cmdline:*) given "$next" "$a" && next= ;;
    environ:ETCD_*) given "${a%%=*}" "${a#*=}" ;;
    *) continue ;;
    esac
    say "$k" "$a"
  done <<X
$created
X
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
  if [ -n "$standalone" ]; then
    [ -n "$pid" ] || stopped_options
    return
  fi
  timeout 20 "$(container_field engine)" images --digests --no-trunc \
    --format 'image {{.ID}} {{.Repository}}:{{.Tag}} {{.Repository}}@{{.Digest}}' 2>/dev/null < /dev/null
  sed 's/^/recorded /' /var/lib/rappel/etcd/images 2>/dev/null
}

# Like ask. The container's binary is not trusted on the host, so it runs as nobody.
ask_as_nobody() {
  timeout 10 chroot --userspec=65534:65534 --groups=65534 / env -i ETCD_UNSUPPORTED_ARCH="$go" /proc/self/fd/3 "$2" \
    3< "$1" 2>/dev/null < /dev/null | sed -n 's/^etcd Version: *//p'
}
