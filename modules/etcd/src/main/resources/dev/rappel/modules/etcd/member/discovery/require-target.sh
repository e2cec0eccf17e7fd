# shellcheck shell=sh
# Fails unless $1 exists, so that a version link is never switched back to a release that was deleted.
[ ! -e "$1" ] || exit 0
echo "rappel-undo no_backup $1"
echo "cannot switch back to $1, which no longer exists" >&2
exit 1
