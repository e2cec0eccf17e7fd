# Notes what is about to be written into a file, so that the way back can tell whether somebody has changed it since.
# $1 the notes, $2 new to begin them anew or more, $3 the SHA-256, $4 the file, $5 the minor that it is written for
# include: durable.sh
mkdir -p "${1%/*}" || exit
new=${1%/*}/.${1##*/}.rappel-new
{
  if [ "$2" != more ]; then printf 'to %s\n' "$5"; elif [ -f "$1" ]; then cat -- "$1"; fi &&
    # The file is still the original, so this is the digest that its backup must have.
    if [ -f "$4" ]; then original=$(sha256sum < "$4") && printf 'kept %s\n' "${original%% *}"; fi &&
    printf '%s %s\n' "$3" "$4"
} > "$new" && replace_files "$new" "$1"
