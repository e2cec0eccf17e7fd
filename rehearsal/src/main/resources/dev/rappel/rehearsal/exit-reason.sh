# shellcheck shell=sh
# Prints what systemd logged when the unit $1 last failed. With cgroup v1, it reports an OOM kill only as a SIGKILL,
# so a memory limit is named as well.
exits=$(journalctl --quiet --no-pager --output=cat --priority=warning --lines=3 "UNIT=$1")
[ -n "$exits" ] || exit 0
printf '%s\n' "$exits"
for setting in MemoryMax MemoryLimit; do
    limit=$(systemctl show --value -p $setting "$1")
    [ "$limit" = infinity ] || echo "$1 has $setting=$(numfmt --to=iec "$limit")"
done
