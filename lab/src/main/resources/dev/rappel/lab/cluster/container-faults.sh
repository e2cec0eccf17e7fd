# shellcheck shell=sh
# Injects, undoes and lists the faults of a member in a container.
# $1 the engine, $2 the repository of the image, $3 the file that names the image, $4 the action, $5 a signal
set -eu
engine=$1 repository=$2 definition=$3
suffix=-rappel-original
# Not by name: a script that starts the container may be called etcd too.
process='^/usr/local/bin/etcd( |$)'

originals() { "$engine" images --format '{{.Repository}}:{{.Tag}}' | grep -e "$suffix\$"; }

case $4 in
break)
  [ -z "$(originals)" ] || exit 0
  image=$(grep -o -m 1 "$repository:[^ ]*" "$definition")
  root=$(mktemp -d -p /var/tmp)
  trap 'rm -rf "$root"' EXIT
  # Fails like a binary whose dynamic loader is not in the image.
  echo '#!/lib/ld-missing.so' | install -D /dev/stdin "$root/usr/local/bin/etcd"
  "$engine" tag "$image" "$image$suffix"
  tar -c -C "$root" usr | "$engine" import - "$image"
  ;;
restore)
  for original in $(originals); do
    "$engine" tag "$original" "${original%"$suffix"}"
    "$engine" rmi "$original"
  done
  ;;
signal) pkill --signal "$5" -f "$process" || [ "$5" = CONT ] ;;
list)
  [ -z "$(originals)" ] || echo broken-binary
  ! pgrep --runstates T -f "$process" >/dev/null || echo freeze-etcd
  ;;
esac
