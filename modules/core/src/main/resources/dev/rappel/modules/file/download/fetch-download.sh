# shellcheck disable=SC2034 # variables are shared with the scripts that this one is joined to
algorithm=$1 want=$2 name=$3 curl=$4 wget=$5 url=$6
shift 6
part=$4 dest=$5
clean() { rm -f -- "$part" "$part.rc"; }
fail() { clean; echo "$1" >&2; exit 1; }
clean
umask 077
if [ -n "$url" ]; then
  want=$(get "$part.rc") || { rc=$?; clean; exit $rc; }
  want=$(printf '%s\n' "$want" | published "$name" "$algorithm")
  [ -n "$want" ] || fail "the checksum file has no entry for $name"
fi
curl=$1 wget=$2 url=$3
get "$part.rc" >"$part" || { rc=$?; clean; exit $rc; }
sum=$(sha256sum <"$part") || exit
sum=${sum%% *} is=$sum
if [ "$algorithm" != sha256 ]; then
  is=$("${algorithm}sum" <"$part") || exit
  is=${is%% *}
fi
[ "${want:-$is}" = "$is" ] || fail "checksum mismatch: got $algorithm $is, expected $want"
{ [ -z "$7" ] || chown -- "$7" "$part"; } && chmod -- "$6" "$part" || exit
# Without -d uutils (Ubuntu since 25.10) flushes the whole machine.
sync -d -- "$part" 2>/dev/null || :
rm -f -- "$part.rc"
set -- "$part" "$dest"
