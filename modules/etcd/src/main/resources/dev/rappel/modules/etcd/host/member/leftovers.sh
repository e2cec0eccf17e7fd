# What changes of the member left behind, each with its size in KiB: $1 the unit, $2 list-backups or keep-backups,
# then binaries and the links that lead to them, --, configuration and certificate files, --, data and WAL directories
size() {
  for f do
    if [ -e "$f" ] || [ -L "$f" ]; then du -sk -- "$f"; fi
  done
}
# Interrupted uploads into the directory $1, named after a process that is gone.
uploads() {
  for upload in "$1"/.rappel.[0-9]*; do [ -e "/proc/${upload##*.}" ] || size "$upload"; done
}
# Backups that the file modules have made of the file $1, or with "$2" = all, of any file in its directory.
backups() {
  [ "$backups" = list-backups ] || return 0
  directory=$(readlink -f -- "${1%/*}/") || return 0
  root=/var/lib/rappel/backup up=$directory
  while :; do
    if [ "$2" = all ]; then size "$root$directory"/.*.rappel-before*; else size "$root$directory/.${1##*/}".rappel-before*; fi
    [ "$root" != /.rappel-backup ] || break
    root=$up/.rappel-backup up=${up%/*}
  done
}
u=$1 backups=$2; shift 2
while [ "$1" != -- ]; do
  if [ -L "$1" ] && [ -d "$1" ]; then
    # A link to one of several version directories, which are the operator's; a partial copy is ours.
    real=$(readlink -f -- "$1")
    size "$1.rappel-new" "${real%/*}"/*.rappel-new
  else
    size "$1".[0-9]* "$1.rappel-new"
    backups "$1"
  fi
  shift
done
shift
while [ "$1" != -- ]; do
  for file in "$1" "$(readlink -f -- "$1")"; do
    [ -n "$file" ] || continue
    at=${file%/*}
    size "$at/.${file##*/}".rappel-[0-9]* "$at"/.*.rappel-new "$at"/.*.rappel-before
    uploads "$at"
    backups "$file"
  done
  shift
done
shift
for d do
  size "$d"/member.before-* "$d"/member.removed-* "$d"/removed-[0-9]*-[0-9]* "$d/restoring"
done
own=/var/lib/rappel/etcd
size "/etc/systemd/system/$u.d"/.*.rappel-* "$own"/[0-9]* "$own/config/$u".[0-9]* "$own/image.tar" "$own"/manifests/* /var/lib/rappel/early
uploads "/etc/systemd/system/$u.d"
uploads "$own"
backups "/etc/systemd/system/$u.d/" all
size "/run/systemd/system/$u.d/99-rappel-start.conf"
