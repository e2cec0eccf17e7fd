# Sets unread to the files of a unit that systemd would load but has not. NeedDaemonReload misses a unit's first drop-in,
# and a file in /etc that overrides a package's. An overriding unit file comes first; each drop-in follows a space.
# $1 the unit's names, $2 its FragmentPath, $3 its DropInPaths
# shellcheck shell=sh
unread() {
  unread='' override=''
  for unit_name in $1; do
    unit_type=${unit_name##*.}
    template=${unit_name%%@*}@.$unit_type
    for scope in "$unit_name" "$template" "$unit_type"; do
      for f in "/etc/systemd/system/$scope" "/run/systemd/system/$scope"; do
        [ -f "$f" ] || continue
        case $2 in
        /usr/* | /lib/* | /run/systemd/generator/* | /run/systemd/generator.late/*)
          # shellcheck disable=SC3013 # dash, bash and busybox have -ef
          [ "$f" -ef "$2" ] || override=${override:-$f}
          ;;
        esac
        break
      done
      shadowed=' '
      for f in "/etc/systemd/system/$scope.d"/*.conf "/run/systemd/system/$scope.d"/*.conf \
        "/usr/lib/systemd/system/$scope.d"/*.conf; do
        case $shadowed in *" ${f##*/} "*) continue ;; esac
        [ -f "$f" ] || [ -L "$f" ] || continue
        shadowed="$shadowed${f##*/} "
        [ -f "$f" ] || continue
        case " $3 " in
        *" $f "* | *" ${f#/usr} "*) ;;
        *"/$scope.d/${f##*/} "*) is_loaded "$f" "$3" || unread="$unread $f" ;;
        # The unit's own drop-in in /etc overrides that of its template or type.
        *"/$template.d/${f##*/} "* | *"/$unit_type.d/${f##*/} "*)
          [ "${f%/*}" != "/etc/systemd/system/$unit_name.d" ] || is_loaded "$f" "$3" || unread="$unread $f"
          ;;
        *"/${f##*/} "*) ;;
        *) unread="$unread $f" ;;
        esac
      done
    done
  done
  unread=$override$unread
}
# Whether $1 is one of the files in $2. systemd reports a drop-in by the real path of its directory.
is_loaded() {
  for loaded_file in $2; do
    # shellcheck disable=SC3013 # as above
    if [ "$1" -ef "$loaded_file" ]; then return 0; fi
  done
  return 1
}
