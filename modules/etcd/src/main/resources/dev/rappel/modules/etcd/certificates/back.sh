# Puts old files back. For each $1 the file, $2 the SHA-256 of the old one
# include: durable.sh
is() { [ "$(sha256sum 2>/dev/null < "$1")" = "$2  -" ]; }
while [ $# -ge 2 ]; do
  at=${1%/*}/.${1##*/}
  rm -f -- "$at.rappel-new"
  if ! is "$1" "$2" && is "$at.rappel-before" "$2"; then
    cp -p -- "$at.rappel-before" "$at.rappel-new" && replace_files "$at.rappel-new" "$1" || exit
  fi
  shift 2
done
