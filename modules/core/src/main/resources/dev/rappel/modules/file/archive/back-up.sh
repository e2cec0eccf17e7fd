# shellcheck shell=sh disable=SC2154
# Backs up the entries of the directory $1 that an extraction replaces. Their names start at $2.
allocate "$notes"
cd -- "$1" || exit
shift
umask 077
if ! printf './%s\0' "$@" | tar --xattrs --xattrs-include='*' --no-recursion -cf "$backup.new" --null -T -; then
  discard
  exit 1
fi
sha256sum <"$backup.new" >"$backup.sha256" && flush_content "$backup.sha256" && replace_files "$backup.new" "$backup.tar"
