# shellcheck shell=sh
# Restarts a control plane component and waits for its new process. $1 its binary, $2 its supervisor, $3 the timeout
grace=30 # the kubelet's own default
old=$(processes "$1" | head -n 1)
if [ "$2" != pod ]; then exec systemctl restart -- "$2"; fi
systemctl -q is-active kubelet || { echo "kubelet is not running, so it would not restart $1"; exit 1; }
[ -z "$old" ] || kill "${old% *}"
waited=0
while [ $waited -lt $(($3 * 4)) ]; do
  sleep 0.25
  waited=$((waited + 1))
  new=$(processes "$1" | head -n 1)
  if [ -n "$new" ] && [ "$new" != "$old" ]; then exit 0; fi
  # An API server waits a minute for its watchers to leave, while it no longer accepts connections.
  if [ -n "$new" ] && [ $waited = $((grace * 4)) ]; then kill -KILL "${new% *}"; fi
done
echo "kubelet did not restart $1 within $3s; see journalctl -u kubelet"
exit 1
