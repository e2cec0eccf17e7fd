# shellcheck shell=sh
# Prints why the Kafka server with the PID $1 must have peers, if anything shows that.
# include: ./bundled/connections.sh

if has_thread "$1" '^ReplicaFetcher'; then
  echo 'it replicates partitions of another broker'
  exit
fi
links=$(connections "$1")
for port in $(echo "$links" | sed -n 's/^listen - //p'); do
  if echo "$links" | grep -qx "out remote $port"; then
    echo 'it has a connection to another node'
    exit
  fi
done
# In KRaft mode, a node without the controller role, or one of several controllers, cannot be alone.
config=$(tr '\0' '\n' <"/proc/$1/cmdline" | sed -n '/^kafka\.Kafka$/{n;p;q;}')
case $config in /*) config=/proc/$1/root$config ;; *) config=/proc/$1/cwd/$config ;; esac
if grep -qsE '^ *controller\.quorum\.(voters|bootstrap\.servers) *[=:].*,' "$config"; then
  echo 'its configuration lists several controllers'
elif grep -qsE '^ *process\.roles *[=:] *broker *$' "$config" && echo "$links" | grep -q '^out remote '; then
  echo 'its controller is on another host'
fi
