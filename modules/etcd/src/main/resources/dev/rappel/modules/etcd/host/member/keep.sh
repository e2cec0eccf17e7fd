# $1 a file, $2 where its text is kept for people
# include: durable.sh
[ ! -f "$1" ] || { cp -p -- "$1" "$2.rappel-new" && replace_files "$2.rappel-new" "$2"; }
