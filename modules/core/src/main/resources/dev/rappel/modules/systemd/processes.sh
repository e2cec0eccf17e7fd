# shellcheck shell=sh disable=SC2154 # find_supervisor sets supervisor
# Finds and describes processes. Needs no privileges; supervisors.sh is loaded before it.

# Prints "PID SUPERVISOR" for each process of binary $1. SUPERVISOR is a systemd unit, "pod" for a static pod, or
# "other". Processes in ordinary pods are workloads of the cluster, and are omitted.
processes() {
  # The kernel keeps 15 characters of a name.
  grep -lsxF -- "$(printf %.15s "$1")" /proc/[0-9]*/comm | while read -r comm; do
    pid=${comm%/comm}
    pid=${pid##*/}
    find_supervisor "$pid"
    case $supervisor in
    workload) ;;
    docker | podman) echo "$pid other" ;;
    *) echo "$pid $supervisor" ;;
    esac
  done
}

# Prints the command line of process $1, with one NAME=VALUE per flag.
flags_of() {
  tr '\0' '\n' < "/proc/$1/cmdline" |
    awk '/^--/ { name = substr($0, 3); if (name ~ /=/) print name; next } name != "" && name !~ /=/ { print name "=" $0; name = "" }'
}

# Prints how many seconds ago process $1 started.
age_of() {
  sed 's/.*) //' "/proc/$1/stat" |
    awk -v ticks="$(getconf CLK_TCK)" -v up="$(cut -d ' ' -f 1 /proc/uptime)" '{ printf "%.2f\n", up - $20 / ticks }'
}

# Prints when process $1 started, in seconds since the epoch.
start_of() { awk -v now="$(date +%s.%N)" -v age="$(age_of "$1")" 'BEGIN { printf "%.2f\n", now - age }'; }
