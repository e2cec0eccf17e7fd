# shellcheck shell=sh disable=SC2154 # nonce is set by the caller
# Runs as the login user, and leaves its standard input and output to the sudo command that follows. The inner
# directory's name is known only to this process and that command, and is never on a command line.
outer=$(mktemp -d -p /dev/shm rappel.XXXXXXXX 2>/dev/null || mktemp -d -t rappel.XXXXXXXX) || exit
if ! pipes=$(mktemp -d -p "$outer" XXXXXXXXXXXXXXXXXXXXXXXX) ||
  ! (cd "$pipes" && mkfifo -m 666 in out err log && chmod 711 . ..); then
  rm -rf -- "$outer"
  exit 1
fi
exec 3<&0
(
  trap 'rm -rf -- "$outer"' EXIT
  trap exit HUP PIPE TERM
  # Opened both ways, so that the other side never blocks in opening them.
  exec 6<>"$pipes/in" 7<>"$pipes/out" 8<>"$pipes/err" 9>"$pipes/log"
  while IFS= read -r line && [ "$line" != "start-$nonce" ]; do
    [ "$line" != "open-$nonce" ] || line=$pipes
    printf '%s\n' "$line" >&9
  done
  [ "$line" = "start-$nonce" ] || exit
  exec 3<"$pipes/out" 4<"$pipes/err" 5>"$pipes/in" 6>&- 7>&- 8>&- 9>&-
  rm -rf -- "$outer"
  cat <&3 4<&- 5>&- &
  cat <&4 >&2 3<&- 5>&- &
  exec cat >&5 2>/dev/null 3<&- 4<&-
) <&3 &
exec <"$pipes/log" >/dev/null 3<&-
