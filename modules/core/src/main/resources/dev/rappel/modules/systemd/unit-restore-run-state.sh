# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC2046 # lists are split into words
systemctl daemon-reload || exit
load || exit
if [ -z "$2" ]; then
  [ "$state" != inactive ] || exit 0
  systemctl stop -- "$u" || exit
  # Else systemd would keep it, and not read a new file of that name.
  [ "$4" = failed ] || systemctl reset-failed -- "$u" 2>/dev/null || :
  exit
fi
if [ "$4" = activating ]; then
  # Whether that start would have succeeded nobody knows: it is only begun again.
  case $state/$invocation in active/"$2" | activating/"$2") exit 0 ;; esac
  systemctl reset-failed -- "$u" 2>/dev/null
  systemctl --no-block restart -- "$u"
elif [ "$state" != active ] || [ "$invocation" != "$2" ]; then
  systemctl reset-failed -- "$u" 2>/dev/null
  systemctl restart -- "$u" || exit
  sleep 0.5
  load
  [ "$state" = active ] || { echo "$u did not stay active" >&2; exit 1; }
  remember
  IFS=" $nl"
  [ ! -s "$with" ] || systemctl start -- $(cat "$with") || exit
  rm -f "$with"
elif [ "$3" = same ]; then remember
fi
