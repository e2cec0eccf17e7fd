# shellcheck shell=sh
# Prints the units that systemd stops when it starts one of the units $@. A host without systemd has none.
[ -d /run/systemd/system ] || exit 0
need systemctl
for unit; do
  # systemd answers no query about a template.
  case $unit in *@ | *@.*) continue ;; esac
  shown=$(systemctl show -p Conflicts,ConflictedBy -- "$unit") || exit
  for word in $shown; do
    case $word in *.service) printf '%s\n' "${word#Conflict*=}" ;; esac
  done
done
