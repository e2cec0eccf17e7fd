# shellcheck shell=sh
# Prints "yes" if the journal of the unit $1 shows a start of the etcd release $2.
timeout 20 journalctl -u "$1" -r -q -o cat 2>/dev/null |
  awk -v json="\"etcd-version\":\"$2\"" -v text="etcd Version: $2\n" '
    index($0, json) || index($0 "\n", text) { print "yes"; exit }'
