# shellcheck shell=sh
# Prints "failed" if unit $1 has failed for good, and "restarting START" if it has crashed and waits for its restart;
# START identifies the start that crashed. Restarts while the host is still booting are not reported.
sub='' job='' start=''
while IFS='=' read -r key value; do
  case $key in SubState) sub=$value ;; Job) job=$value ;; ExecMainStartTimestampMonotonic) start=$value ;; esac
done <<X
$(systemctl show -p SubState,Job,ExecMainStartTimestampMonotonic -- "$1" 2>/dev/null)
X
case $sub/${job:-0} in
failed/0) echo failed ;;
auto-restart*)
  case $(systemctl is-system-running 2>/dev/null) in initializing | starting) ;; *) echo "restarting ${start:-0}" ;; esac
  ;;
esac
