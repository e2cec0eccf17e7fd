# shellcheck shell=sh disable=SC2154,SC2317
# Reports on an extraction. Takes the parameters of roll-back.sh, with three more before the names: the ID of the
# extraction, the mode, size and time of each replaced entry before it, and the new entries whose parents are not new.
directory=$1 subject=$2 source=$3 replaced=$4 id=$5 original=$6 tops=$7
shift 7

# Forecasts each line of the input, which is a path relative to the directory.
forecast_each() { while IFS= read -r name; do [ -z "$name" ] || forecast "$1" "$subject" "${directory%/}/${name#./}"; done; }

# Prints what the new directories hold besides the unpacked entries, whose names are doubled to drop out.
list_others() {
  cd -- "$directory" || return
  {
    printf '%s\n' "$tops" | sed -n 's|^.|./&|p' | xargs -d '\n' -r sh -c 'find "$@" -xdev' sh
    printf './%s\n' "$@" "$@"
  } | sort | uniq -u | head -n 2000
}

is_reverted() {
  cd -- "$directory" 2>/dev/null || { [ "$replaced" = 0 ]; return; }
  n=0
  now=$(for name do
    if [ $((n += 1)) -le "$replaced" ]; then printf './%s\0' "$name"; fi
  done | xargs -0 -r stat -c '%f %s %y' --)
  [ "$now" = "$original" ] || return
  # An archive with fixed timestamps can replace a file by one of the same size and time.
  [ -z "$(search "$notes" && [ -f "$backup.original" ] && cd -- "$directory" && changed_since "$backup.original")" ] || return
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
elif [ "$replaced" -gt 0 ] && ! has_tar; then
  status=no_backup
elif ! cd -- "$directory" || changed_since "$backup.original" "$backup.written" | sed 's/^/changed /' | grep .; then
  # The lines tell the edits that the run has made from later ones.
  status=modified
  changed_since "$backup.original" "$backup.written" | sed -n 's|^.*  \./||p' | head -n 2000 | forecast_each differs
elif is_source_intact "$source"; then
  status=applied
else
  status=kept
fi
report "$status" "$subject"
printf '%s\n' "$tops" | forecast_each removes
(list_others "$@") 2>/dev/null | forecast_each leaves
[ -z "$source" ] || forecast source "$subject" "$source"
[ -z "$source" ] || forecast source_created "$subject" "$(cat -- "$backup.created" 2>/dev/null)"
