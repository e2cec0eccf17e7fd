# shellcheck shell=sh
# Waits until the kubelet has stopped a static pod whose manifest has changed. Some edits restart nothing, so reaching
# the time limit is no error.
# $1: the pod's binary; $2: the manifest; $3, $4: the minimum and maximum seconds since the change, or since the
# kubelet's start if that is later
kubelet_runs || exit 0
changed=$(changed_at "$2")
old=$(processes "$1" | while read -r pid supervisor; do
  started=$(start_of "$pid")
  if [ "$supervisor" = pod ] && [ "${started%.*}" -le "$changed" ]; then echo "$pid"; fi
done 2>/dev/null)
[ -n "$old" ] || exit 0

# Pods that share a binary, such as etcd and etcd-events, are not told apart: the first to stop ends the wait.
all_running() {
  for pid in $old; do
    grep -qs '^State:[[:space:]]*[^ZX[:space:]]' "/proc/$pid/status" || return
  done
}

since=$changed
kubelet=$(processes kubelet)
if [ -n "$kubelet" ]; then
  started=$(start_of "${kubelet%% *}" 2>/dev/null)
  [ "${started%.*}" -le "$since" ] || since=${started%.*}
elif [ -z "$(processes k3s-server)" ]; then
  # systemd has just forked it.
  since=$(date +%s)
fi
# The count bounds the wait if the clock is set back.
polls=$(($4 * 5))
while [ $((polls -= 1)) -gt 0 ]; do
  elapsed=$(($(date +%s) - since))
  [ "$elapsed" -lt "$4" ] || break
  [ "$elapsed" -lt "$3" ] || all_running || break
  sleep 0.2
done
