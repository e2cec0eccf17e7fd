# shellcheck shell=sh
# Prints why the Redis server with the PID $1 may have peers, if anything shows that.
# include: ./bundled/connections.sh

# A server opens connections only to its master, or to the other nodes of Redis Cluster.
if connections "$1" | grep -q '^out '; then
  echo 'it has a connection to another server'
  exit
fi
# Without a login, a replica cannot be told from a client, and the restart of a master may empty its replicas.
if connections "$1" | grep -q '^in remote '; then
  echo 'other hosts are connected to it, and may be its replicas'
  exit
fi
# A master whose replicas are disconnected looks standalone, but its Sentinel does not.
# shellcheck disable=SC2013 # these paths have no spaces
for file in $(grep -lszE '^[^ ]*(redis|valkey)-[a-z]+ [^ ]+ \[sentinel\]' /proc/[0-9]*/cmdline); do
  sentinel=${file#/proc/}
  links=$(connections "${sentinel%/*}")
  for port in $(connections "$1" | sed -n 's/^listen - //p'); do
    if echo "$links" | grep -qx "out local $port" && echo "$links" | grep -q '^out remote '; then
      echo 'a Sentinel monitors it together with other hosts'
      exit
    fi
  done
done
