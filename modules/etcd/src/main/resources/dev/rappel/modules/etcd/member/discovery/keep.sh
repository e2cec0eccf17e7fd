# $1 a file, $2 where its text is kept for people
# include: durable-copies.sh
[ ! -f "$1" ] || copy_file "$1" "$2"
