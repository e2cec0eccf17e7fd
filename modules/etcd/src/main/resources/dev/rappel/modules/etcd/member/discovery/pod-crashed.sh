# shellcheck shell=sh disable=SC2154 # find_manifest sets manifest and pid
# Prints "restarting LOG" if the static pod has no etcd process. LOG is the log of its last container, and so identifies
# the start that ended. Restarts while the host is still booting are not reported.
case $(systemctl is-system-running 2>/dev/null) in initializing | starting) exit 0 ;; esac
find_manifest
if [ -n "$pid" ] || [ -z "$manifest" ]; then exit 0; fi
locate_logs "$manifest"
for log in $(pod_logs); do
  if [ -s "$log" ]; then echo "restarting $log" && break; fi
done
