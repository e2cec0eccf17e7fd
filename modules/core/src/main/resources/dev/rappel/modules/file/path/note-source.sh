# shellcheck shell=sh disable=SC2154
# Notes when the file $1 was created, from which the change copies $6. An undo treats copies of the run's own files apart.
allocate "$6"
umask 077
stat -L -c %.9W -- "$1" >"$backup.created" 2>/dev/null && flush "$backup.created"
