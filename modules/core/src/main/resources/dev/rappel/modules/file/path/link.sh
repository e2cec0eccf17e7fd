# shellcheck shell=sh disable=SC2154
# Makes $1 a symlink to $2. The link is staged outside its directory, so that readers never see two links.
make_link() {
  allocate "$1"
  ln -s -- "$2" "$backup.link$$" || return
  # The mv of Ubuntu 25.10 mistakes a link to a directory for that directory.
  replace_files "$backup.link$$" "$1" 2>/dev/null ||
    { rm -f -- "$backup.link$$" "$1" && ln -s -- "$2" "$1" && flush "$1"; }
  linked=$?
  # A renamed link keeps the SELinux label of the directory that it was created in.
  if command -v restorecon > /dev/null; then restorecon -- "$1" 2>/dev/null; fi
  clean_up
  return "$linked"
}
