# shellcheck shell=sh disable=SC3043 # dash, bash and BusyBox have local
# The output format of every probe: one fact on each line, as a keyword, a space and a value.
nl='
'
word_separators=$IFS

fact() { printf '%s %s\n' "$1" "$2"; }

# Runs the command $2… with the non-empty lines of $1 as further arguments. Unlike a pipe, this starts no process.
with_lines() {
  local lines="$1"
  shift
  IFS=$nl
  set -f
  # shellcheck disable=SC2086 # split into lines
  set -- "$@" $lines
  set +f
  IFS=$word_separators
  "$@"
}

# Prints the fact $1 for each non-empty line of $2.
facts() { [ -z "$2" ] || with_lines "$2" printf "$1 %s\n"; }

# Prints the fact $1 for each line of file $2, if it exists.
file_facts() {
  local line
  [ -r "$2" ] || return 0
  while IFS= read -r line; do fact "$1" "$line"; done < "$2"
}

# Succeeds if $2 is a line of $1.
has_line() { case $nl$1$nl in *"$nl$2$nl"*) ;; *) return 1 ;; esac; }
