# Puts the old program back. $1 its path, $2 where it stayed, and where $1 was a link that beside it; $3 stays, where
# $2 was there before
# include: ./binaries.sh
rm -f -- "$1.rappel-new"
# Only $2 has been checked against its digest, and the link may lead to something else by now.
if [ -L "$2.link" ] && [ -f "$2" ] && [ "$(sha256sum 2>/dev/null < "$2.link")" != "$(sha256sum < "$2")" ]; then
  rm -f -- "$2.link"
fi
if [ -L "$2.link" ]; then
  replace_files "$2.link" "$1" || exit
  # The link may lead to that very name.
  [ "$3" = stays ] || [ "$(readlink -f -- "$1")" = "$(readlink -f -- "$2")" ] || rm -f -- "$2"
elif [ -L "$1" ] && [ "$1" -ef "$2" ]; then :
elif [ "$1" -ef "$2" ]; then
  # It was not replaced yet: two names of one file, which mv refuses.
  [ "$3" = stays ] || rm -f -- "$2"
elif [ -e "$2" ]; then
  if [ "$3" = stays ]; then
    { ln -P -- "$2" "$1.rappel-new" 2>/dev/null || cp -a -- "$2" "$1.rappel-new"; } && replace_files "$1.rappel-new" "$1"
  else replace_files "$2" "$1"
  fi
fi || exit
forget_digest "$2" && flush "$1"
