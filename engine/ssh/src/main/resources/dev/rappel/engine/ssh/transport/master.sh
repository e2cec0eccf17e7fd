# Runs ssh as a master connection for as long as standard input is open, so that it cannot outlive Rappel.
# Arguments: the text of askpass.sh, the destination, and ssh's options.
# Prints the path of the control socket. Each line of input answers one of ssh's questions.
askpass=$1
destination=$2
shift 2
# A terminal, timeout(1) and CI runners signal the whole process group, but a run needs its connections to stop safely.
trap '' HUP INT TERM

directory=
# Not XDG_RUNTIME_DIR first: logind removes it when the operator's session ends.
for base in "${TMPDIR:-}" /tmp "${HOME:-}/.ssh" "${HOME:-}" "${XDG_RUNTIME_DIR:-}"; do
    # A socket's path has at most 107 bytes, and ssh expands some characters in it.
    case $base in '' | [!/]* | *[!A-Za-z0-9/._@-]*) continue ;; esac
    [ ${#base} -le 60 ] || continue
    directory=$(mktemp -d "$base/rappel-ssh.XXXXXX" 2>/dev/null) || continue
    # On a noexec mount, ssh could not run askpass, and would send an empty password.
    printf '#!/bin/sh\n%s\n' "$askpass" >"$directory/askpass" && chmod 700 "$directory/askpass" &&
        "$directory/askpass" 2>/dev/null && mkfifo "$directory/answers" && break
    rm -rf "$directory"
    directory=
done
if [ -z "$directory" ]; then
    echo 'no directory for the control socket: set TMPDIR to a short path that is writable and not mounted noexec' >&2
    exit 1
fi

exec 3<&0 4<>"$directory/answers"
(
    while IFS= read -r answer <&3; do printf '%s\n' "$answer" >&4; done
    signalled=
    read -r children <"/proc/$$/task/$$/children"
    if [ -S "$directory/socket" ] && kill -0 $$; then
        # ssh says goodbye. Without that, a proxy could keep the connection open, and with it the host's lock.
        ssh -F /dev/null -S "$directory/socket" -O exit master &
        for delay in 0.2 0.5 1 1; do
            sleep "$delay"
            kill -0 $$ || break
        done
    fi
    # ssh goes first, because it takes the end of askpass for an empty answer.
    kill -KILL $$
    for child in $children; do kill "$child" && signalled="$signalled $child"; done
    rm -rf "$directory"
    # They have inherited the ignored SIGTERM, unless they handle it.
    [ -z "$signalled" ] || sleep 1
    for child in $signalled; do kill -KILL "$child"; done
) >/dev/null 2>&1 &
echo "$directory/socket"
exec </dev/null >/dev/null 3<&- 4<&-

export SSH_ASKPASS="$directory/askpass" SSH_ASKPASS_REQUIRE=force
set -- ssh "$@" -S "$directory/socket" -- "$destination"
# Before 8.4, ssh uses askpass only without a terminal and with a display.
case $(ssh -V 2>&1) in OpenSSH_7.* | OpenSSH_8.[0-3]*) DISPLAY=${DISPLAY:-none} exec setsid "$@" ;; esac
exec "$@"
