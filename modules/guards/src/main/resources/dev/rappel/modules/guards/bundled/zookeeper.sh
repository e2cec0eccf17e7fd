# shellcheck shell=sh
# Prints why the ZooKeeper server with the PID $1 must have peers, if anything shows that.
# include: ./bundled/connections.sh

# Java names its threads in /proc since version 9. These exist only for a connection to another server.
if has_thread "$1" '^(SendWorker|RecvWorker|LearnerHandler)' || connections "$1" | grep -qE '^(in|out) .* (2888|3888)$'; then
  echo 'it has a connection to another server'
fi
