# Sets p to the directory that runs lock, and defines the functions that find the holder of that lock.
for p in /run/systemd/system /run /; do [ ! -r "$p" ] || break; done

# Sets all to the command line files of the processes that hold a lock. Without the [l], grep would find itself.
find_holders() {
    all=$(grep -alzx "rappel-[l]ock-[0-9a-f]*" /proc/[0-9]*/cmdline 2>/dev/null)
}

# Prints the PID, user and arguments of the one that has locked $p, each line prefixed with "$1 who".
describe_holder() {
    for f in $all; do
        pid=${f#/proc/}
        pid=${pid%/*}
        # A holder inside a container is visible here, but it has locked a different directory. Only its own user
        # can see that; anyone can see that it has a process ID in one more namespace.
        [ "$(grep ^NSpid "/proc/$pid/status" | wc -w)" = "$(grep ^NSpid /proc/$$/status | wc -w)" ] || continue
        # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
        [ ! -e "/proc/$pid/fd/9" ] || [ "/proc/$pid/fd/9" -ef "$p" ] || continue
        echo "$1 who $pid $(stat -c %U "/proc/$pid")"
        tr '\0\n' '\n ' <"$f" | tail -n 5 | while read -r line; do echo "$1 who $line"; done
        break
    done 2>/dev/null
}
