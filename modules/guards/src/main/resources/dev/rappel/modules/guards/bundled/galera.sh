# shellcheck shell=sh
# Prints why the MariaDB or MySQL server with the PID $1 must have peers, if anything shows that.
# include: ./bundled/connections.sh

if connections "$1" | grep -qE '^(in|out) .* 4567$'; then
  echo 'it has a Galera connection to another node'
elif grep -qs libgalera "/proc/$1/maps" &&
  { my_print_defaults --mysqld || my_print_defaults mysqld; } 2>/dev/null | grep -qE '^--wsrep[-_]cluster[-_]address=.*,'; then
  echo 'wsrep_cluster_address names several nodes'
fi
