# shellcheck disable=SC2034,SC2154 # variables are shared with the scripts that this one is joined to
shift 10
sum=$2 curl=$4 wget=$5 url=$6
if [ -n "$h" ]; then
  if [ -z "$sum" ] && rc=$(mktemp); then
    sum=$(get "$rc" 2>/dev/null | published "$3" "$1")
    rm -f -- "$rc"
  fi
  [ "$1" = sha256 ] || h=$("$1sum" <"$p")
  [ -z "$sum" ] || [ "$sum" != "${h%% *}" ] || echo genuine
fi
