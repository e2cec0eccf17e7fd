# shellcheck shell=sh disable=SC2154,SC2317
# Reports on an extraction. Takes the parameters of roll-back.sh, with two more before the names: the ID of the
# extraction, and the mode, size and time of each replaced entry before it.
directory=$1 subject=$2 source=$3 replaced=$4 id=$5 original=$6
shift 6

is_reverted() {
  cd -- "$directory" 2>/dev/null || { [ "$replaced" = 0 ]; return; }
  n=0
  now=$(for name do
    if [ $((n += 1)) -le "$replaced" ]; then printf './%s\0' "$name"; fi
  done | xargs -0 -r stat -c '%f %s %y' --)
  [ "$now" = "$original" ] || return
  shift "$replaced"
  for name do ! exists "./$name" || return; done
}

is_repetition() { case $1 in *.id) [ "$(cat -- "$1")" = "$id" ] ;; *) false ;; esac; }

if (is_reverted "$@"); then
  status=reverted
elif ! search "$notes"; then
  # A change that was killed before it began has no notes; a resumed run may have repeated it.
  if [ -n "$(find_other is_repetition)" ]; then status=applied; else status=no_backup; fi
elif [ ! -f "$backup.written" ]; then
  status=kept
elif [ "$replaced" -gt 0 ] && [ ! -f "$backup.tar" ]; then
  status=no_backup
elif ! cd -- "$directory" || changed_since "$backup.original" "$backup.written" | sed 's/^/changed /' | grep .; then
  # The lines tell the edits that the run has made from later ones.
  status=modified
elif is_source_intact "$source"; then
  status=applied
else
  status=kept
fi
report "$status" "$subject"
