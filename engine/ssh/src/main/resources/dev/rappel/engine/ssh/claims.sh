# Functions for the claims of runs on clusters. A claim is a file with the cluster, the run's token and its description
# on one line each, followed by a line for each renewal, with the host's uptime. The last line is a renewal, which
# other lines may precede: "intent ...", "lapsed" after a gap, and "disconnected".
# The directory is in memory, is emptied by a reboot, and is the same for all users.
for directory in /run/lock /dev/shm; do
  # shellcheck disable=SC3017 # dash, bash and BusyBox have -k
  [ ! -k "$directory" ] || break
done
claims=$directory/rappel-claim

# Sets now to the uptime in seconds, which cannot be set and includes time spent in suspend.
read_uptime() {
  read -r now _ </proc/uptime
  now=${now%%.*}
}

# Reads the claim $1 into cluster, token, description, age, intent and state.
read_claim() {
  [ -f "$1" ] && [ ! -h "$1" ] || return 1
  last='' intent='' state=''
  {
    read -r cluster && read -r token && read -r description || return 1
    while IFS= read -r line || [ -n "$line" ]; do
      case $last in disconnected) state=DISCONNECTED ;; *) state=CONNECTED ;; esac
      case $line in 'intent '*) intent=${line#* } ;; esac
      last=$line
    done
  } <"$1" || return 1
  age=${last%% *}
  case $age in '' | 0?* | *[!0-9]*) return 1 ;; esac
  read_uptime
  age=$((now - age))
}

# Prints the machine's identity, and a line for each claim but the file $1. A fenced script holds a shared lock on its
# claim, and takes it before it checks the claim's age; the lock is tested after the age, so no script starts unnoticed.
list_claims() {
  machine=
  [ ! -r /etc/machine-id ] || read -r machine </etc/machine-id
  read -r name </proc/sys/kernel/hostname
  printf 'rappel-machine %s.%s\n' "$machine" "$name"
  for claim in "$claims".*; do
    [ "$claim" != "${1-}" ] || continue
    read_claim "$claim" || continue
    flock -n -E 75 7 7<"$claim" || [ $? != 75 ] || state=RUNNING
    printf '%s\n' "rappel-claim $cluster $token $age $state $claim $(stat -c %U "$claim") ${intent:--} $description"
  done 2>/dev/null
}

# Succeeds if logind deletes this user's claims when the last session ends. It only cleans /dev/shm, and spares system
# users and those that linger.
claims_end_with_session() {
  [ "$directory" = /dev/shm ] && [ "$(id -u)" -ge 1000 ] && [ ! -e "/var/lib/systemd/linger/$(id -un)" ] &&
    systemctl -q is-active systemd-logind.service &&
    [ "$(busctl --timeout=5 get-property org.freedesktop.login1 /org/freedesktop/login1 \
      org.freedesktop.login1.Manager RemoveIPC)" != 'b false' ]
} 2>/dev/null

# Prints what systemd may still be doing on behalf of a script that has ended. Needs shutdown.sh.
# shellcheck disable=SC2154 # set by read_shutdown_state
list_jobs() {
  [ -d /run/systemd/system ] || return 0
  jobs=$(systemctl list-jobs --no-legend --full 2>/dev/null) || echo 'rappel-job UNKNOWN -'
  [ -z "$jobs" ] || printf '%s\n' "$jobs" | while read -r _ unit type _; do
    case $type in
    start) echo "rappel-job START $unit" ;;
    stop | restart | try-restart) echo "rappel-job STOP $unit" ;;
    esac
  done
  read_shutdown_state
  case $shutdown in
  DELAYED | STOPPING) echo 'rappel-job REBOOT shutdown.target' ;;
  SCHEDULED) echo 'rappel-job REBOOT -' ;;
  UNKNOWN) echo 'rappel-job UNKNOWN -' ;;
  *) case $system_state in initializing | starting) echo 'rappel-job REBOOT -' ;; esac ;;
  esac
}
