# What changes of the member left behind, each with its size in KiB: $1 the unit, $2 list-backups or keep-backups,
# then binaries and the links that lead to them, --, configuration and certificate files, --, data and WAL directories
# include: ./staging.sh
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
# The path $1 with symlinks resolved in its directory only.
entry() { printf '%s/%s\n' "$(readlink -f -- "${1%/*}/")" "${1##*/}"; }
# Whether the symlink $1 leads to or through $2. Backups are hard links, so `test -ef` cannot tell.
leads_to() {
  step=$1 hops=0
  while [ -L "$step" ] && [ "$((hops += 1))" -le 40 ]; do
    target=$(readlink -- "$step")
    case $target in /*) step=$target ;; *) step=${step%/*}/$target ;; esac
    [ "$(entry "$step")" != "$(entry "$2")" ] || return 0
  done
  return 1
}
# Earlier versions of the binary $1, which are named after their version.
kept_binaries() {
  for kept in "$1".[0-9]*; do
    printf '%s\n' "${kept#"$1".}" | grep -qxE "${kept_suffix:?}" || continue
    leads_to "$1" "$kept" || size "$kept"
  done
  # The digest of a listed binary is removed with it.
  for note in "${1%/*}/.${1##*/}".*.rappel-sha256; do
    kept=${note%.*} kept=${1%/*}/${kept##*/.}
    if [ ! -e "$kept" ] || leads_to "$1" "$kept"; then size "$note"; fi
  done
}
# Whether a process runs from the directory $1, or a symlink beside it or beside the symlink $2 selects it.
is_selected() {
  [ -z "$(find /proc/[0-9]*/exe -maxdepth 0 -lname "$1/*" 2>/dev/null)" ] || return 0
  for link in "${1%/*}"/* "${2%/*}"/*; do
    if [ -L "$link" ]; then case $(readlink -f -- "$link")/ in "$1"/*) return 0 ;; esac; fi
  done
  return 1
}
# Unused and unedited copies that place.sh has made beside the directory behind the symlink $1. The marker holds the
# directory's name, so a copy or rename by the operator does not count.
unused_copies() {
  for marker in "$(dirname -- "$(readlink -f -- "$1")")"/*/.rappel-created; do
    copy=${marker%/*}
    if ! grep -qsxF -e "${copy##*/}" "$marker" || [ -L "$copy" ] || is_selected "$copy" "$1"; then continue; fi
    [ -n "$(edited_files "$copy")" ] || size "$copy"
  done
}
u=$1 backups=$2; shift 2
while [ "$1" != -- ]; do
  if [ -L "$1" ] && [ -d "$1" ]; then
    # A link to one of several version directories.
    real=$(readlink -f -- "$1")
    size "$1.rappel-new" "${real%/*}"/*.rappel-new
    unused_copies "$1"
  else
    kept_binaries "$1"
    size "$1.rappel-new"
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
  size "$d"/member.failed-[0-9]*T[0-9]*Z "${d%/}".failed-[0-9]*T[0-9]*Z
done
own=/var/lib/rappel/etcd
# A release in etcd_staging_dir goes before the link by which it is found.
for link in "$own"/[0-9]*; do
  locate_release "$link"
  [ "${release:?}" = "$link" ] || size "$release"
done
size "/etc/systemd/system/$u.d"/.*.rappel-* "$own"/[0-9]* "$own/config/$u".[0-9]* "$own/config/.$u".*.rappel-new "$own/image.tar" "$own/images" "$own/container.$u" "$own"/manifests/* /var/lib/rappel/early
uploads "/etc/systemd/system/$u.d"
size "$own/placed" "/var/lib/rappel/requires/$u" "/var/lib/rappel/with/$u"
uploads "$own"
backups "/etc/systemd/system/$u.d/" all
size "/run/systemd/system/$u.d/99-rappel-start.conf" "/run/systemd/system/$u.d/~rappel-start.conf"
