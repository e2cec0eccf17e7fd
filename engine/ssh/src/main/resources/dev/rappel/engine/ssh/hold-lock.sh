# Holds the lock on descriptor 9 until stdin closes, or no heartbeat has arrived on it for $rappel_timeout seconds.
# $1 identifies the Rappel process, $2 is the lock's nonce, $3 describes the holder and $4 is the acquisition time.
# shellcheck disable=SC2154 # set by the caller
echo "$2 taken"
status=0
while [ $status = 0 ]; do
  # The reader must not keep the lock or the channel open if this shell is killed.
  timeout "$rappel_timeout" /bin/sh -c 'read -r line' 9<&- >/dev/null 2>&1
  status=$?
done
[ $status = 124 ] || exit 0
# Ends the SSH session, so that the run cannot use it again and the next run finds its scripts orphaned.
# hidepid hides sshd, which is the parent, even from its own user.
[ -r "/proc/$PPID/stat" ] || kill "$PPID"
up=$$
while [ "$up" -gt 1 ] && read -r line <"/proc/$up/stat"; do
  name=${line#*'('}
  case ${name%')'*} in sshd* | dropbear*) kill "$up"; exit ;; esac
  # shellcheck disable=SC2086 # split into fields
  set -- ${line##*) }
  up=$2
done
