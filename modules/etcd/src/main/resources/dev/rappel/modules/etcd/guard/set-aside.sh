# shellcheck shell=sh
# Prints the backup to which a task has moved a directory instead of deleting it, if any. $1 its path, $2 its inode
parent=$1 inode=$2
set -- /var/lib/rappel/backup
while [ -n "$parent" ]; do
  parent=${parent%/*}
  set -- "$@" "$parent"/.rappel-backup*
done
find "$@" -type d -inum "$inode" 2>/dev/null | head -n 1
