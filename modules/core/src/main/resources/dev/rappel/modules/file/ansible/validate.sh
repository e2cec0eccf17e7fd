# shellcheck shell=sh
# Runs the command in the parameters after $1, and removes the staged file $1 if that fails.
use_host_locale
(shift && exec "$@") </dev/null && exit
status=$?
command -p rm -f -- "$1"
echo "failed to validate: the command exited with status $status; the file was not replaced" >&2
exit "$status"
