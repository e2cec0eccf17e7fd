# Turns a link. $1 the link, $2 where it is to lead, as it is written there
# include: durable.sh
[ "$(readlink -- "$1")" != "$2" ] || { flush "$1"; exit; }
new=$1.rappel-new
rm -f -- "$new"
ln -s -- "$2" "$new" || exit
# uutils takes a link to a folder for the folder, and does not replace it.
replace_files "$new" "$1" 2>/dev/null || { rm -f -- "$new" "$1" && ln -s -- "$2" "$1" && flush "$1"; }
