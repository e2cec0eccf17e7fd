# shellcheck disable=SC2015
rm -f -- "$2"
umask 077
cp -- "$1" "$2" && { [ -z "$5" ] || chown -- "$5" "$2"; } && chmod -- "$4" "$2" || {
  rc=$?
  rm -f -- "$2"
  exit $rc
}
# Without -d uutils (Ubuntu since 25.10) flushes the whole machine.
sync -d -- "$2" 2>/dev/null || :
[ "$2" != "$3" ] || exit 0
shift
