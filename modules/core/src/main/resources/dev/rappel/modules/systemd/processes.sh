# shellcheck shell=sh disable=SC2154 # find_supervisor sets supervisor
# Finds and describes processes. Needs no privileges; supervisors.sh is loaded before it.

# Prints "PID SUPERVISOR" for each process of binary $1. SUPERVISOR is a systemd unit, "pod" for a static pod, or
# "other". Processes in ordinary pods are workloads of the cluster, and are omitted.
processes() {
  # The kernel keeps 15 characters of a name.
  comm=$1
  while [ ${#comm} -gt 15 ]; do comm=${comm%?}; done
  comms=$(grep -lsxF -- "$comm" /proc/[0-9]*/comm)
  [ -z "$comms" ] || printf '%s\n' "$comms" | while read -r comm; do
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
    while IFS= read -r argument; do
      case $argument in
      --*=*) flag_name='' && printf '%s\n' "${argument#--}" ;;
      --*) flag_name=${argument#--} ;;
      *) [ -z "$flag_name" ] || printf '%s\n' "$flag_name=$argument"; flag_name='' ;;
      esac
    done
}

# Sets age_ticks to the age of process $1 in hundredths of a second, which is the unit of /proc.
read_age() {
  age_ticks=0
  read -r process_stat < "/proc/$1/stat" && read -r uptime _ < /proc/uptime || return
  # shellcheck disable=SC2086 # split into fields
  set -- ${process_stat##*) }
  age_ticks=$((${uptime%.*} * 100 + 1${uptime#*.} - 100 - ${20:-0}))
}

print_ticks() { printf '%d.%02d\n' $(($1 / 100)) $((${1#-} % 100)); }

# Prints how many seconds ago process $1 started.
age_of() { read_age "$1" && print_ticks "$age_ticks"; }

# Prints when process $1 started, in seconds since the epoch.
start_of() {
  epoch=$(date +%s.%N)
  read_age "$1"
  # BusyBox has no %N.
  case $epoch in *.?????????) ;; *) epoch=${epoch%.*}.000000000 ;; esac
  print_ticks $((${epoch%.*} * 100 + 1${epoch#*.} / 10000000 - 100 - age_ticks))
}
