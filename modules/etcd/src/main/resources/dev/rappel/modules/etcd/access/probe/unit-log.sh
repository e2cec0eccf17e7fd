# shellcheck shell=sh
# Prints the last lines of a unit's log
# $1: the unit.
# include: /dev/rappel/modules/etcd/access/probe/log-files.sh
timeout 10 journalctl --sync 2>/dev/null
journalctl -q -o cat --no-pager -n 400 -u "$1"
tail_log_files "$1" || :
