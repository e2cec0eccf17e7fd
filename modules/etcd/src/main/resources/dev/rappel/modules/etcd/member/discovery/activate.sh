# Puts a staged program in the place of an installed one. $1 its path, $2 the staged one, $3 where
# the old one stays, $4 its digest
# include: ./binaries.sh
# include: attributes.sh
new=$1.rappel-new
require_intact "$2"
# It may have been a link before, which then stayed beside it. Where that leads by now is another matter.
if [ -L "$2.link" ] && [ "$(sha256sum < "$2.link")" = "$(sha256sum < "$2")" ]; then
  rm -f -- "$new" && cp -pP -- "$2.link" "$new" || exit
else
  prepare_binary "$1" "$2" "$new" && take_attributes "$1" "$new" || exit
fi
# The name may be a link to a folder of one version, which somebody may turn to another one later: so both stay, the
# link under a name of its own. Where it leads to that other name already, the old program stays as it is.
remove_if_present "$3.link"
if [ -L "$1" ]; then ln -P -- "$1" "$3.link" 2>/dev/null || cp -pP -- "$1" "$3.link" || exit; fi
if [ ! -L "$1" ] || [ ! "$1" -ef "$3" ]; then
  remove_if_present "$3"
  ln -L -- "$1" "$3" 2>/dev/null || copy_file "$1" "$3" || exit
fi
note_digest "$3" "${4-}" && replace_files "$new" "$1"
