# Starts a watchdog that kills the script after this code, and its shell, once the run has stopped renewing its claim.
# The watchdog is not a child of the script, which may wait for all of its children.
# shellcheck disable=SC2154 # set by the caller
read -r rappel_script _ </proc/self/stat
(
  (
    trap '' HUP
    PATH=/usr/sbin:/usr/bin:/sbin:/bin:$PATH
    while sleep 1 && [ -d "/proc/$rappel_script" ] && renewal=$(tail -n 1 "$rappel_claim"); do
      read -r now _ </proc/uptime
      if [ $((${now%%.*} - ${renewal%% *})) -gt "$rappel_validity" ]; then
        set -- $$ - -
        eval "$rappel_kill"
      fi
    done
  ) </dev/null >/dev/null 2>&1 &
)
unset rappel_script rappel_claim rappel_validity rappel_kill
