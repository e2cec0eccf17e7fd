# shellcheck shell=sh disable=SC2154
new_link() { ln -s -- "$2" "$1" && { [ -z "$3" ] || chown -h -- "$3" "$1"; }; }

# Makes $1 a symlink to $2, with the optional owner $3. The link is staged outside its directory, so that readers never see two
# links. It gets its owner there, because a resumed run would accept a link that is in place with any owner.
make_link() {
  allocate "$1"
  new_link "$backup.link$$" "$2" "${3-}" || { rm -f -- "$backup.link$$"; clean_up; return 1; }
  # The mv of Ubuntu 25.10 mistakes a link to a directory for that directory.
  replace_files "$backup.link$$" "$1" 2>/dev/null ||
    { rm -f -- "$backup.link$$" "$1" && new_link "$1" "$2" "${3-}" && flush "$1"; }
  linked=$?
  # A renamed link keeps the SELinux label of the directory that it was created in.
  if command -v restorecon > /dev/null; then restorecon -- "$1" 2>/dev/null; fi
  clean_up
  return "$linked"
}
