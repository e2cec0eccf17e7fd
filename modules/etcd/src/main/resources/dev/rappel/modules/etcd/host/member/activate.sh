# Puts a staged program in the place of an installed one. $1 its path, $2 the staged one, $3 where
# the old one stays
# include: durable.sh
# include: attributes.sh
new=$1.rappel-new
rm -f -- "$new"
# It may have been a link before, which then stayed beside it. Where that leads by now is another matter.
from=$2
if [ -L "$2.link" ] && [ "$(sha256sum < "$2.link")" = "$(sha256sum < "$2")" ]; then from=$2.link; fi
# Another name for the same file costs nothing; on another file system it must be a copy.
{ ln -P -- "$from" "$new" 2>/dev/null || nice -n 10 cp -P -- "$from" "$new"; } || exit
[ -L "$new" ] || take_attributes "$1" "$new" || exit
# The name may be a link to a folder of one version, which somebody may turn to another one later: so both stay, the
# link under a name of its own. Where it leads to that other name already, the old program stays as it is.
rm -f -- "$3.link"
if [ -L "$1" ]; then ln -P -- "$1" "$3.link" 2>/dev/null || cp -pP -- "$1" "$3.link" || exit; fi
if [ ! -L "$1" ] || [ ! "$1" -ef "$3" ]; then
  rm -f -- "$3"
  ln -L -- "$1" "$3" 2>/dev/null || nice -n 10 cp -p -- "$1" "$3" || exit
fi
flush "$3" && replace_files "$new" "$1"
