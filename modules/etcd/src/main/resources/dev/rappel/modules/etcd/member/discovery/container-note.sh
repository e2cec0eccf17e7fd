# shellcheck shell=sh disable=SC2154 # containers.sh sets container_note
# Records the member's container, so that discovery finds it and its mounts while it is down.
# $1 the unit, $2 the engine, $3 the container's name; the script that follows gets the other parameters.
# include: durable.sh
if description=$(describe_container "$2" "$3") && mkdir -p "${container_note%/*}"; then
  printf '%s\n' "$description" | grep -E '^(engine|name|mount) ' > "$container_note$1.new" &&
    replace_files "$container_note$1.new" "$container_note$1"
fi
# systemd does not notice a change of a Quadlet's drop-ins.
case $(systemctl show -p SourcePath -- "$1" 2>/dev/null) in *.container) systemctl daemon-reload ;; esac
shift 3
