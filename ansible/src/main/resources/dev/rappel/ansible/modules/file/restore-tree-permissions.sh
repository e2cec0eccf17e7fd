# shellcheck shell=sh
# Restores the permissions that are recorded in the backup named $1, and deletes that backup.
# shellcheck disable=SC2154,SC2016
# include: durable-trees.sh
search "$1" || exit 0
xargs -0 -r -n 3 sh -c '
  [ -e "$3" ] || [ -L "$3" ] || exit 0
  chown -h -- "$1" "$3" && { [ -L "$3" ] || chmod -- "0000$2" "$3"; }
' sh <"$backup" || exit
sed -zn 3~3p <"$backup" | flush_each 2>/dev/null
discard
