# shellcheck shell=sh disable=SC3067
# Each user has an index: a directory per run, with a symlink to each backup of that run. A backup is the entry at the
# link's target, along with any TARGET.SUFFIX. The directory "new" collects the links of the run that is ending.
# include: durable.sh

# Sets index to this user's index, creating it if $1 is "create". Another user's directory is never accepted, because
# its links would choose what gets deleted. A test that does not lock the machine must not prune its index either; see
# TestLockDirectory.
find_index() {
  for index in "${test_lock_directory:-/var/lib/rappel}/undo" "/var/tmp/rappel-undo-$(id -u)"; do
    [ "$1" != create ] || (umask 077 && mkdir -p "$index") 2>/dev/null
    if [ -d "$index" ] && [ -O "$index" ] && [ ! -L "$index" ]; then return 0; fi
  done
  return 1
}

# Adds the backup $1 to the run that is ending. A resumed run takes over the backups of the runs that it resumes.
retain() {
  find_index create && mkdir -p "$index/new" || return
  key=$(printf %s "$1" | sha256sum) key=${key%% *}
  rm -f "$index"/*/"$key" && ln -s -- "$1" "$index/new/$key" && flush "$index/new"
}
