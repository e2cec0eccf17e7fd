# shellcheck shell=sh
# Runs the command in $2 and the following parameters. Removes the staged file $1 if the command fails.
use_host_locale
(shift && exec "$@") </dev/null && exit
status=$?
command -p rm -f -- "$1"
echo "failed to validate: the command exited with status $status; the file was not replaced" >&2
exit "$status"
