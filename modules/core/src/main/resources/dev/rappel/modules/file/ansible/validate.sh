# shellcheck shell=sh
# Gives the staged file $1 the access control list of the file $2 that it replaces, keeping its own mode $3. Then runs
# the command in the remaining parameters, and removes the staged file if that fails.
if [ -f "$2" ] && [ ! -L "$2" ]; then
  command -p cp --attributes-only --preserve=mode -- "$2" "$1" 2>/dev/null
  command -p chmod -- "$3" "$1" || exit
fi
use_host_locale
(shift 3 && exec "$@") </dev/null && exit
status=$?
command -p rm -f -- "$1"
echo "failed to validate: the command exited with status $status; the file was not replaced" >&2
exit "$status"
