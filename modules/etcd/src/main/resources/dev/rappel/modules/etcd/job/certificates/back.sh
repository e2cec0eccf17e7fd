# Puts old files back. For each $1 the file, $2 the SHA-256 of the old one
# include: durable-copies.sh
is() { [ "$(sha256sum 2>/dev/null < "$1")" = "$2  -" ]; }
left=$#
while [ $((left -= 2)) -ge 0 ]; do
  at=${1%/*}/.${1##*/}
  rm -f -- "$at.rappel-new" "$at.rappel-before.rappel-new"
  if ! is "$1" "$2" && is "$at.rappel-before" "$2"; then
    stage_copy "$at.rappel-before" "$at.rappel-new" || exit
    set -- "$@" "$at.rappel-new" "$1"
  else flush "$1" || exit
  fi
  shift 2
done
# Together, because a certificate is useless without its key.
replace_files "$@"
