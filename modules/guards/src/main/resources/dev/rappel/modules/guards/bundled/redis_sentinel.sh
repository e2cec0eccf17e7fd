# shellcheck shell=sh
# Prints why the Sentinel server with the PID $1 must have peers, if anything shows that.
# include: ./bundled/connections.sh

if connections "$1" | grep -q '^out remote '; then echo 'it has connections to other hosts'; fi
