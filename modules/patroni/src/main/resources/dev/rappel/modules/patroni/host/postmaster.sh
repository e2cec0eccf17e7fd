# shellcheck shell=sh
# Describes the PostgreSQL server that runs in a data directory; prints nothing if none does.
# Fails if the directory cannot be read. $1 Patroni's PID, $2 the data directory
# Output:
#   binary PATH
#   arguments TEXT     the content of postmaster.opts
#   receiver PID       its WAL receiver, if it has one
#   setting LINE       a replication setting that Patroni's API does not report; later lines override earlier ones
need readlink sed grep
root=/proc/$1/root
case $2 in /*) data=$root$2 ;; *) data=/proc/$1/cwd/$2 ;; esac
[ -d "$root/" ] || exit 1
binary=
for process in /proc/[0-9]*; do
  read -r name <"$process/comm" || continue
  case $name in postgres | postmaster) ;; *) continue ;; esac
  # shellcheck disable=SC3013 # every sh has -ef
  [ "$process/cwd" -ef "$data" ] || continue
  [ -n "$binary" ] || binary=$(readlink "$process/exe")
  title=
  read -r title <"$process/cmdline"
  case $title in *': walreceiver'* | *': wal receiver'*) echo "receiver ${process#/proc/}" ;; esac
done 2>/dev/null
[ -n "$binary" ] || exit 0

echo "binary $binary"
sed 's/^/arguments /' "$data/postmaster.opts"
config=$(sed -n 's/.*"--config-file=\([^"]*\)".*/\1/p' "$data/postmaster.opts")
case $config in /*) config=$root$config ;; *) config=$data/postgresql.conf ;; esac
grep -shiE '^[[:space:]]*(recovery_min_apply_delay|restore_command|synchronous_standby_names)' \
  "${config%.conf}.base.conf" "$config" "$data/postgresql.auto.conf" "$data/recovery.conf" | sed 's/^/setting /'
