# shellcheck shell=sh disable=SC2154,SC2034,SC3013
# Reads the parameters of a PathUndo, and compares the path with them.
path=$1 subject=$2 before=$3 mode=$4 ids=$5 after=$6 source=$7
search "$path"
[ "$after" != noted ] || after=$(cat -- "$backup.written" 2>/dev/null) || after=unknown
identify "$path"
now=$fingerprint

# Whether the entry $1 is the one that the change replaced.
is_original() {
  case $before in
  stamp:*) [ "$(stat -c %.9Y -- "$1" 2>/dev/null)" = "${before#*/}" ] ;;
  moved:*)
    # A file system that cannot rename the entry copies it, which keeps only the time. The stamp of a link that
    # the task followed is that of its target.
    for stamp in $(stat -c moved:%i/%.9Y -- "$1" 2>/dev/null; [ ! -L "$1" ] || stat -L -c moved:%i/%.9Y -- "$1" 2>/dev/null); do
      if [ "${stamp%/*}" = "${before%/*}" ] || [ "${stamp#*/}" = "${before#*/}" ]; then return 0; fi
    done
    return 1
    ;;
  *) identify "$1" && [ "$fingerprint" = "$before" ] ;;
  esac
}

has_backup() { exists "$backup" && case $before in file:*) is_original "$backup" ;; *) is_intact "$backup" ;; esac; }

# Whether the act was interrupted between the backup and the replacement.
is_unreplaced() { [ ! -L "$path" ] && [ ! -L "$backup" ] && [ "$path" -ef "$backup" ]; }

is_as_written() {
  case $after in
  copy | hardlink) [ "${now%%:*}" = file ] ;;
  *) [ "$now" = "$after" ] ;;
  esac
}

# Whether the path holds nothing but what the change wrote and could write again.
is_disposable() {
  is_as_written || return
  if [ "$after" = hardlink ]; then
    [ "$path" -ef "$source" ] && [ "$(readlink -f -- "$source")" != "$path" ]
  elif [ -n "$source" ]; then
    real=$(readlink -f -- "$source") && [ "$real" != "$path" ] && identify "$real" && [ "$fingerprint" = "$now" ]
  fi
}

has_owner() { [ -z "$ids" ] || [ "$(stat -c %u:%g -- "$path")" = "$ids" ]; }
has_mode() { [ -z "$mode" ] || [ "$((0$(stat -c %a -- "$path")))" -eq "$((mode))" ]; }
