# Turns a link. $1 the link, $2 where it is to lead, as it is written there
[ "$(readlink -- "$1")" = "$2" ] && exit
new=$1.rappel-new
rm -f -- "$new"
ln -s -- "$2" "$new" || exit
# uutils takes a link to a folder for the folder, and does not replace it.
mv -f -T -- "$new" "$1" 2>/dev/null || { rm -f -- "$new" "$1" && ln -s -- "$2" "$1"; }
