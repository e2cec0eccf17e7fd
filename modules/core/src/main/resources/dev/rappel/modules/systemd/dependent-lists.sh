# shellcheck shell=sh
# Lists of the units that were stopped with another one, and must be started with it again. $1 is always a list's name.
# A list is in /var/lib/rappel, to survive a boot, and in /run/rappel, where earlier releases kept it and which is
# writable when the disk is full.
# include: durable.sh
has_dependents() { [ -s "/run/rappel/$1" ] || [ -s "/var/lib/rappel/$1" ]; }

list_dependents() { cat "/run/rappel/$1" "/var/lib/rappel/$1" 2>/dev/null | sort -u; }

# Adds the lines $2.
add_dependents() {
  [ -n "$2" ] || return 0
  mkdir -p "/run/rappel/${1%/*}" && printf '%s\n' "$2" >> "/run/rappel/$1" || return
  set -- "$1" "/var/lib/rappel/$1"
  { mkdir -p "${2%/*}" && list_dependents "$1" > "$2.new" && replace_files "$2.new" "$2"; } 2>/dev/null ||
    rm -f "$2.new" 2>/dev/null || :
}

forget_dependents() {
  has_dependents "$1" || return 0
  rm -f "/run/rappel/$1" "/var/lib/rappel/$1"
  rmdir "/var/lib/rappel/${1%/*}" 2>/dev/null
  flush "/var/lib/rappel/$1"
}
