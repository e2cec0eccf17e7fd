# Notes what is about to be written into a file, so that the way back can tell whether somebody has changed it since.
# $1 the notes, $2 new to begin them anew or more, $3 the SHA-256, $4 the file, $5 the minor that it is written for
mkdir -p "${1%/*}" || exit
[ "$2" = more ] || printf 'to %s\n' "$5" > "$1" || exit
grep -qsxF "$3 $4" "$1" || printf '%s %s\n' "$3" "$4" >> "$1"
