# shellcheck shell=sh
# Prints "restarting LOG" if the static pod has no etcd process. LOG is the log of its last container, and so identifies
# the start that ended. `find_pod` is defined before it. Restarts while the host is still booting are not reported.
case $(systemctl is-system-running 2>/dev/null) in initializing | starting) exit 0 ;; esac
log=
for file in /var/log/pods/*etcd*/etcd/[0-9]*.log; do
  if [ -s "$file" ] && { [ -z "$log" ] || [ -n "$(find "$file" -newer "$log")" ]; }; then log=$file; fi
done
pid=
find_pod
if [ -z "$pid" ] && [ -n "$log" ]; then echo "restarting $log"; fi
