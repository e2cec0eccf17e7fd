# shellcheck shell=sh disable=SC2154,SC2016
# The notes of an extraction: .id identifies it, .names lists its entries, .source and .created have the hash and the
# creation time of an archive on the host,
# .original and .written are the manifests before and after it, and .tar holds the entries that it replaces.
notes=$1/.rappel-archive

# Prints a line for each listed entry in the current directory that is not a directory. Lines end with "  ./NAME".
manifest() {
  xargs -0 -r sh -c 'find "$@" -maxdepth 0 -type f -readable -exec sha256sum -- {} + \
    -o -type l -printf "link:%l  %p\n" -o ! -type d -printf "%y:%s:%T@  %p\n"' sh <"$backup.names" 2>/dev/null | sort
}

# Prints the lines of the manifest that are in none of the given ones, whose own lines are doubled to drop out.
changed_since() {
  { manifest | uniq; cat -- "$@" "$@" 2>/dev/null; } | sort | uniq -u
}

# Whether the archive, if it is the file $1 on the host, is still the one that was extracted.
is_source_intact() { [ -z "$1" ] || [ "$(sha256sum 2>/dev/null <"$1")" = "$(cat -- "$backup.source")" ]; }

has_tar() { [ -f "$backup.tar" ] && is_intact "$backup.tar"; }

# Runs the command that extracts into the directory $1, and notes what it has written, even if it fails.
extract() {
  search "$notes"
  cd -- "$1" || return
  shift
  "$@"
  extracted=$?
  if [ -f "$backup.names" ]; then
    flush_each <"$backup.names" || extracted=1
    manifest >"$backup.new" && replace_files "$backup.new" "$backup.written"
  fi
  return "$extracted"
}
