# shellcheck shell=sh disable=SC2154
# Deletes the backup that backup-store.sh has located, with its notes.
discard() {
  if ! rm -rf -- "$backup" "$backup".* 2>/dev/null; then
    find "$backup" -xdev -type d -exec chmod u+rwx {} \;
    rm -rf -- "$backup" "$backup".* || return
  fi
  clean_up
  flush "$backup"
}
