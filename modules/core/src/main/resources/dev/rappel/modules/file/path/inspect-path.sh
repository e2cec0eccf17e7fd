# shellcheck shell=sh disable=SC2154
# Reports the state of a changed path. A change that was killed before it began has no backup; if a resumed run has
# repeated it, the backup of the repetition serves both.
empty=file:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
if is_original "$path" && has_owner && has_mode; then
  report reverted "$subject"
  exit
fi
case $before in
link:*) forecast links_to "$subject" "${before#link:}" ;;
*) [ ! -L "$backup" ] || forecast links_to "$subject" "$(readlink -- "$backup")" ;;
esac
if [ -n "$source" ] && [ "$after" != copy ]; then
  forecast source "$subject" "$source"
  forecast source_created "$subject" "$(cat -- "$backup.created" 2>/dev/null)"
fi
case $before in
absent)
  if is_disposable; then
    status=applied
  elif is_as_written || [ "$after" = "$empty" ]; then
    # An empty file is created for a program to fill.
    status=kept
  elif [ "$after" = unknown ] && [ -z "$(find_other :)" ]; then
    status=no_backup
  else
    status=modified
  fi
  report "$status" "$subject"
  exit
  ;;
link:*) ;;
*) has_backup || is_original "$path" || [ -n "$(find_other is_original)" ] || report no_backup "$subject" ;;
esac
if is_as_written; then
  report applied "$subject"
elif [ "$after" != unknown ]; then
  report modified "$subject"
fi
