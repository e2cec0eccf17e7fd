# shellcheck shell=sh
# Prints the backup to which a task has moved a directory instead of deleting it, if any. $1 its path, $2 its inode
parent=$1 inode=$2
set -- /var/lib/rappel/backup
while [ -n "$parent" ]; do
  parent=${parent%/*}
  set -- "$@" "$parent"/.rappel-backup*
done
need find
# find exits with 1 because most of these directories do not exist.
find "$@" -type d -inum "$inode" -print -quit 2>/dev/null || [ $? = 1 ]
