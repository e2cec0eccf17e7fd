# shellcheck shell=sh
# Downloads an archive to a temporary file and prints its SHA-256, for the listing script that follows.
# $1: a curl config; $2: a wgetrc; $3: the URL. These are replaced with the file's path.
# shellcheck disable=SC2034 # The variables are read by get, from DownloadScripts.
curl=$1 wget=$2 url=$3
shift 3
archive=$(mktemp) || exit
trap 'rm -f -- "$archive" "$archive.rc"' EXIT
trap 'exit 1' HUP TERM
(umask 077 && get "$archive.rc") > "$archive" || exit
sha256sum < "$archive"
set -- "$archive" "$@"
