# shellcheck shell=sh
# Prints the binary and the arguments of the PostgreSQL server that runs in a data directory, or nothing if none does.
# Fails if the directory cannot be read. $1 Patroni's PID, $2 the data directory
case $2 in /*) data=/proc/$1/root$2 ;; *) data=/proc/$1/cwd/$2 ;; esac
[ -d "/proc/$1/root/" ] || exit 1
for process in /proc/[0-9]*; do
  read -r name <"$process/comm" || continue
  case $name in postgres | postmaster) ;; *) continue ;; esac
  # shellcheck disable=SC3013 # every sh has -ef
  [ "$process/cwd" -ef "$data" ] || continue
  readlink "$process/exe" || continue
  cat "$data/postmaster.opts"
  break
done 2>/dev/null
exit 0
