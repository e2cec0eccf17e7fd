# shellcheck shell=sh disable=SC2154,SC2317
# Reverts the change of a path. Deletes nothing that is not disposable.
holds_written() { case $1 in *"$prefix${change%-*}"-*) identify "$1" && [ "$fingerprint" = "$after" ] ;; *) false ;; esac; }

# Whether a later change of this run has replaced the path, as when a machine has two inventory names.
is_superseded() { ! is_as_written && [ -n "$(find_other holds_written)" ]; }

make_way() { [ "$now" = absent ] || { is_disposable && ! is_forced "$subject"; } || preserve "$path"; }

if [ "$before" = absent ]; then
  if is_disposable || is_forced "$subject"; then
    make_way && rm -f -- "$path" && flush "$path" || exit
  elif [ "$now" != absent ]; then
    report kept "$subject"
  fi
  discard
  exit
fi

if ! exists "$backup" && ! is_original "$path" && [ "${before%%:*}" = file ]; then
  # The backup of another change will do if it has the same content.
  twin=$(find_other is_original) && allocate "$path" && cp -a -- "$twin" "$backup.copy" &&
    replace_files "$backup.copy" "$backup"
fi

if is_unreplaced; then
  :
elif has_backup; then
  ! is_superseded || exit 0
  identify "$backup"
  if [ "$now" = other ] || [ "$now" != "$fingerprint" ]; then make_way || exit; fi
  if [ -L "$path" ] || [ -d "$backup" ]; then rm -f -- "$path" || exit; fi
  replace_files "$backup" "$path" || exit
elif is_original "$path"; then
  :
elif [ "${before%%:*}" = link ]; then
  # A retargeted link holds no data, and may be the work of another change.
  if is_superseded || { [ -L "$path" ] && ! is_as_written && ! is_forced "$subject"; }; then exit 0; fi
  make_way && make_link "$path" "${before#link:}" || exit
else
  echo "the backup of $path is missing or has changed" >&2
  exit 1
fi
if { read -r label <"$backup.label"; } 2>/dev/null && [ "$(stat -c %C -- "$path")" != "$label" ]; then
  restorecon -R -- "$path" 2>/dev/null
  chcon -h -- "$label" "$path" 2>/dev/null
fi
discard || exit
if ! has_owner; then
  chown -h -- "$ids" "$path" || exit
  # See flush_each.
  [ ! -L "$path" ] || touch -c -a -- "${path%/*}/" 2>/dev/null
fi
has_mode || chmod -- "$mode" "$path" || exit
# Also if an earlier attempt has restored the path, and was killed before its flush.
flush "$path"
