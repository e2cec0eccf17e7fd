# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
load
[ -z "$reload" ] || systemctl daemon-reload || exit
# One that was started too often is refused, and systemd may still be trying.
[ "$2" = stop ] || systemctl reset-failed -- "$u" 2>/dev/null || :
[ "$2" = start ] || note_dependents 2>/dev/null || :
[ "$2" = stop ] || note_failed 2>/dev/null || :
# Until RestartSec is over systemd lets a start wait, but no restart: service_start() in service.c.
how=$2
case $how/$sub in start/auto-restart*) how=restart ;; esac
systemctl --no-block "$how" -- "$u" || { rc=$?; complaint >&2; exit $rc; }
# Dependents that another module stopped with the unit, and recorded for its next start.
stopped=/run/rappel/requires/$u
if [ "$2" = start ] && [ -s "$stopped" ]; then
  xargs systemctl --no-block start -- < "$stopped" && rm -f "$stopped"
fi
