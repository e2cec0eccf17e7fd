# shellcheck shell=sh
# Fails if a process has the database of data directory $1, or a segment in WAL directory $2, open. Either may be empty.
require_closed() {
  for open_comm in /proc/[0-9]*/comm; do
    read -r open_name 2>/dev/null < "$open_comm" || continue
    case $open_name in etcd*) ;; *) continue ;; esac
    for open_file in "${open_comm%/comm}"/fd/*; do
      for own_file in ${1:+"$1/member/snap/db"} ${2:+"$2"/*.wal}; do
        # shellcheck disable=SC3013 # dash, bash and BusyBox have it
        [ "$open_file" -ef "$own_file" ] || continue
        open_name=${open_comm#/proc/}
        echo "$own_file is in use by etcd, process ${open_name%/comm}; if that is the member, set etcd_unit" >&2
        return 1
      done
    done
  done
}
