# shellcheck shell=sh disable=SC2154 # find_supervisor sets supervisor
# Prints the processes that a command selects, as SuspectedInterruption describes; supervisors.sh is loaded before it.
# $1 the kind of ProcessSelector, $2 whether the command gains privileges, then the selector's arguments.
# include: process-evidence.sh
kind=$1 elevates=$2
shift 2

# Runs a program whose status 1 means that it has found nothing.
search() {
    "$@"
    [ $? -le 1 ]
}

in_cgroups() {
    grep -lsE -e "$1" /proc/[0-9]*/cgroup | cut -d / -f 3
}

read_pid_files() {
    for file; do
        # The command has another working directory, and its shell expands patterns.
        case $file in [!/]* | *[*?[]*) return 1 ;; esac
        cat -- "$file" || return 1
        echo
    done
}

# Prints process IDs among other words. Fails if there may be more.
list() {
    case $kind in
        PGREP) search pgrep "$@" ;;
        PIDOF) search pidof -x "$@" ;;
        FUSER) search fuser "$@" ;;
        LSOF) search lsof -t "$@" ;;
        PID_FILE) read_pid_files "$@" ;;
        PID) echo "$@" ;;
        UNIT) main=$(systemctl show -p MainPID -- "$1") && echo "${main#*=}" ;;
        CONTAINER)
            id=$(timeout 10 "$1" container inspect -f '{{.Id}}' "$2") && [ -n "$id" ] && in_cgroups "$id"
            ;;
        CONTAINERS) in_cgroups '/docker[-/]|libpod-|nerdctl-|/default/[0-9a-f]{64}' ;;
        PODS) in_cgroups kubepods ;;
        SUPERVISED) parents=$(pgrep -d , -f supervisord) && search pgrep -P "$parents" ;;
        *) return 1 ;;
    esac
}

found=$(list "$@" 2> /dev/null) || echo blind
# Without root, a command can only signal the processes that this script can examine too.
if [ "$elevates" = true ] && [ "$(id -u)" != 0 ]; then
    case $kind in FUSER | LSOF) echo blind ;; *) ! processes_are_hidden || echo blind ;; esac
fi

set -f
for pid in $(printf '%s\n' "$found" | tr , ' '); do
    case $pid in *[!0-9]*) continue ;; esac
    read -r name 2> /dev/null < "/proc/$pid/comm" || continue
    find_supervisor "$pid"
    [ "$supervisor" = workload ] || echo "process $pid $supervisor $name"
done
