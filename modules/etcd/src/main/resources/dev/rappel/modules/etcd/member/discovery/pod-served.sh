# shellcheck shell=sh disable=SC2154 # find_manifest sets manifest and pid
# Fails with the member's last log lines if it has exited.
find_manifest
[ -z "$pid" ] || exit 0
echo "why it exited right after starting"
locate_logs "$manifest"
log=$(pod_logs | head -n 1)
[ -z "$log" ] || print_log "$log"
exit 3
