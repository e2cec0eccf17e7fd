# shellcheck shell=sh disable=SC2154,SC2317
# Files the newly indexed backups under the name $run_name. Then deletes the backups of all runs but the newest $runs
# that are less than $minutes old and fit into $room KiB. Prints "dropped" if the backups of this run do not fit,
# and "expired" if the other limits keep none.
find_index existing || exit 0
current='' status=0

# Runs a command with the existing entries of the backup that the link $1 points to. Fails if there are none.
with_entries() {
  backup=$(readlink -- "$1") action=$2
  # $1 is an unmatched pattern if the run has no links. Nothing but a backup may ever be deleted.
  case $backup in /*.rappel-before-?* | /var/lib/rappel/account/?*) ;; *) return 1 ;; esac
  set --
  for entry in "$backup" "$backup".*; do
    if [ -e "$entry" ] || [ -L "$entry" ]; then set -- "$@" "$entry"; fi
  done
  [ $# -gt 0 ] && "$action" "$@"
}

delete() {
  if ! rm -rf --one-file-system -- "$@" 2>/dev/null; then
    # Only directories are made writable: a file may be a hard link to one that is in use.
    find "$@" -xdev -type d -exec chmod u+rwx {} \; 2>/dev/null
    rm -rf --one-file-system -- "$@" || return
  fi
  flush "$1"
  parent=${1%/*}
  while :; do
    case $parent/ in /var/lib/rappel/backup/* | */.rappel-backup*/*) ;; *) return 0 ;; esac
    rmdir -- "$parent" 2>/dev/null || return 0
    parent=${parent%/*}
  done
}

# Adds a backup to size, and deletes the private keys in it. A backup that is larger than the free space of its file
# system does not fit, whatever the limit: the task may have removed it to make room.
measure() {
  used=$(du -skc -- "$@" 2>/dev/null | tail -n 1) used=${used%%[!0-9]*}
  free=$(stat -f -c '%a * %S / 1024' -- "${1%/*}/")
  # shellcheck disable=SC2004 # free is an expression
  if [ "$used" -gt "$room" ] || [ "$used" -gt "$(($free))" ]; then
    size=$((size + used + room))
  else
    size=$((size + used))
    [ -n "${rappel_undo_secrets-}" ] || delete_keys "$@" || delete "$@" || status=1
  fi
}

# Deletes each private key in the entries of a backup, and reports its original path. Fails if that leaves no backup.
delete_keys() {
  key='BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----.?$'
  name=${backup##*/.} directory=${backup%/*}
  case $directory in
  /var/lib/rappel/backup*) directory=${directory#/var/lib/rappel/backup} ;;
  *) directory=${directory#*/.rappel-backup} directory=${directory#"${directory%%/*}"} ;;
  esac
  if [ -f "$backup.tar" ] && grep -qasE "$key" "$backup.tar"; then
    # shellcheck disable=SC2016 # tar runs the command
    key=$key tar -xf "$backup.tar" --to-command='! grep -IE "$key" >/dev/null || printf "%s\n" "$TAR_FILENAME"' >"$backup.secrets"
    tar --delete --no-wildcards -f "$backup.tar" -T "$backup.secrets" && sha256sum <"$backup.tar" >"$backup.sha256" &&
      flush "$backup.tar" "$backup.sha256" "$backup.secrets" || return
    while IFS= read -r file; do echo "rappel-undo secret $directory/${file#./}"; done <"$backup.secrets"
  fi
  keys=$(find "$@" -type f ! -path "$backup.tar" -exec grep -lsIE "$key" {} +)
  [ -z "$keys" ] || printf '%s\n' "$keys" | while IFS= read -r file; do
    echo "rappel-undo secret $directory/${name%.rappel-before-*}${file#"$backup"}"
    case $file in "$backup"/*) [ -f "$file" ] && rm -f -- "$file" && flush "$file" ;; *) false ;; esac || exit
  done
}

is_needed() {
  for link in "$1"/*; do with_entries "$link" : && return 0; done
  return 1
}

drop() {
  for link in "$1"/*; do
    if with_entries "$link" : && ! with_entries "$link" delete; then
      status=1
      return
    fi
  done
  rm -rf -- "$1"
}

if [ -d "$index/new" ]; then
  size=0
  for link in "$index"/new/*; do with_entries "$link" measure; done
  # Sequence numbers keep the order when the clock is set back.
  last=0
  for run in "$index"/[0-9]*; do [ ! -d "$run" ] || last=${run##*/}; done
  last=${last%%-*}
  current=$index/$((last > 0 ? last + 1 : 1000000000))-$run_name
  echo "$size" >"$index/new/.size" && flush_content "$index/new/.size" && replace_files "$index/new" "$current" || current=$index/new
fi

set --
for run in "$index"/[0-9]* "$index/new"; do [ ! -d "$run" ] || set -- "$run" "$@"; done
for run do
  size=$(cat "$run/.size" 2>/dev/null)
  if ! is_needed "$run"; then
    drop "$run"
  elif [ "$runs" -le 0 ] || [ -z "$(find "$run/.size" -mmin "-$minutes" 2>/dev/null)" ]; then
    [ "$run" != "$current" ] || echo expired
    drop "$run"
  elif [ "${size:-0}" -gt "$room" ]; then
    [ "$run" != "$current" ] || echo dropped
    drop "$run"
  else
    runs=$((runs - 1)) room=$((room - size))
  fi
done
rmdir -- "$index" 2>/dev/null
flush "$index"
exit "$status"
