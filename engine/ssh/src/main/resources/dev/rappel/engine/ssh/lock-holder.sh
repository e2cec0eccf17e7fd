# Sets p to the directory that runs lock, and defines the functions that find the holder of that lock.
for p in /run/systemd/system /run /; do [ ! -r "$p" ] || break; done
# Only tests set this; see TestLockDirectory.
p=${test_lock_directory:-$p}

# Sets all to the command line files of the processes that hold a lock. Without the [l], grep would find itself.
find_holders() {
    all=$(grep -alzx "rappel-[l]ock-[0-9a-f]*" /proc/[0-9]*/cmdline 2>/dev/null)
}

# Succeeds if the process $1 has $p open. Its shell moves the descriptor while it waits for a child.
has_open() {
    for fd in "/proc/$1"/fd/*; do
        # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
        [ ! "$fd" -ef "$p" ] || return 0
    done
    return 1
}

# Prints the PID, user and arguments of the one that has locked $p, each line prefixed with "$1 who".
describe_holder() {
    for f in $all; do
        pid=${f#/proc/}
        pid=${pid%/*}
        # A holder inside a container is visible here, but it has locked a different directory. Only its own user
        # can see that; anyone can see that it has a process ID in one more namespace.
        [ "$(grep ^NSpid "/proc/$pid/status" | wc -w)" = "$(grep ^NSpid /proc/$$/status | wc -w)" ] || continue
        # The descriptors of another user are not visible, but such a holder never has a test's directory.
        if [ -e "/proc/$pid/fd/0" ] || [ -n "${test_lock_directory-}" ]; then has_open "$pid" || continue; fi
        echo "$1 who $pid $(stat -c %U "/proc/$pid")"
        tr '\0\n' '\n ' <"$f" | tail -n 5 | while read -r line; do echo "$1 who $line"; done
        break
    done 2>/dev/null
}
