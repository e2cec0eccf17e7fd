# Functions for the claims of runs on clusters. A claim is a file with the cluster, the run's token and its description
# on one line each, followed by a line for each renewal: the host's uptime and the run's role.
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

# Reads the claim $1 into cluster, token, description, role and age.
read_claim() {
  [ -f "$1" ] && [ ! -h "$1" ] || return 1
  { read -r cluster && read -r token && read -r description; } <"$1" || return 1
  role=$(tail -n 1 "$1")
  age=${role%% *}
  role=${role#* }
  case $age in '' | 0?* | *[!0-9]*) return 1 ;; esac
  read_uptime
  age=$((now - age))
}

# Prints a line for each claim, prefixed with $1. A claim is settled if this user may remove it and systemd is not
# stopping a unit, which it may still do on behalf of a dead run.
list_claims() {
  for claim in "$claims".*; do
    read_claim "$claim" 2>/dev/null || continue
    settled=no
    # shellcheck disable=SC3067 # dash, bash and BusyBox have -O
    if [ "$role" != PEER ] && { [ -O "$claim" ] || [ "$(id -u)" = 0 ]; }; then
      systemctl list-jobs --no-legend 2>/dev/null | grep -Eq ' (stop|restart) ' || settled=yes
    fi
    printf '%s\n' "$1 claim $cluster $token $role $age $settled $description"
  done
}
