# shellcheck shell=sh
# Prints the units that systemd stops when it starts one of the units $@. A host without systemd has none.
[ -d /run/systemd/system ] || exit 0
need systemctl
set -f
seen=' '
# A start also applies the conflicts of the units that it pulls in, so this asks about one level of them at a time.
while [ $# -gt 0 ]; do
  for unit; do
    shift
    # systemd answers no query about a template. Every service pulls in the targets of the boot, which are up.
    case $unit in *@ | *@.* | sysinit.target | basic.target | *.slice | *.mount | *.device) continue ;; esac
    case $seen in *" $unit "*) continue ;; esac
    seen="$seen$unit "
    set -- "$@" "$unit"
  done
  [ $# -gt 0 ] || break
  shown=$(systemctl show -p Conflicts,ConflictedBy,Wants,Requires,BindsTo -- "$@") || exit
  set --
  for word in $shown; do
    case $word in *=*) key=${word%%=*} word=${word#*=} ;; esac
    case $key/$word in
    Conflict*/*.service) printf '%s\n' "$word" ;;
    Conflict* | */) ;;
    *) set -- "$@" "$word" ;;
    esac
  done
done
