# shellcheck shell=sh
# Requests a URL without storing it. Prints the response headers, the client's exit status and the body's SHA-256.
# $1: a curl config; $2: a wgetrc; $3: the URL; $4: a file whose age makes the request conditional, or empty.
# shellcheck disable=SC2034 # The variables are read by get, from DownloadScripts.
url=$3
curl="$1
dump-header = /dev/fd/3"
wget="$2
server_response = on"
if [ -n "$4" ] && since=$(date -u -r "$4" '+If-Modified-Since: %a, %d %b %Y %H:%M:%S GMT'); then
  curl="$curl
header = \"$since\""
  wget="$wget
header = $since"
fi
config=$(mktemp) || exit
trap 'rm -f -- "$config"' EXIT
{ {
  get "$config" 2>&3
  echo "exit=$?" >&3
} | sha256sum | sed 's/ .*//; s/^/sha256=/'; } 3>&1 | cat
