# shellcheck shell=sh
# A stopping etcd closes a listener, refuses further requests, and then waits some 7 s for the watch streams, which never
# end (server/embed/etcd.go, stopServers). Closing their connections ends that wait.

# Call it before the stop. In the background, it closes the connections of each listener that has been closed for half
# a second, by when the requests in flight are answered. It ends with the member, and does nothing without ss or root.
close_clients_after_stop() {
  command -v ss >/dev/null || return 0
  closing_pids=$(grep -lsx etcd /proc/[0-9]*/comm | tr -dc '0-9\n' | tr '\n' ' ')
  [ -n "$closing_pids" ] || return 0
  closing_listeners=$(ss -Hltne 2>/dev/null)
  watch_listeners </dev/null >/dev/null 2>&1 &
}

watch_listeners() {
  set -f
  unset IFS
  closed='' drained='' ticks=0
  while sleep 0.25 && [ $((ticks += 1)) -le 240 ]; do
    # The next process listens at the same addresses, so only these processes' connections are ever closed.
    for process in $closing_pids; do [ -e "/proc/$process" ] || return 0; done
    for address in $drained; do close_connections "$address"; done
    drained=$closed
    closed=$(closed_listeners)
  done
}

# Prints the addresses of the listeners that are gone. Another program may listen there by now, so their inodes decide.
closed_listeners() {
  present=$(ss -Hltne) || return
  printf '%s\n' "$closing_listeners" | while read -r _ _ _ address rest; do
    inode=${rest#*ino:}
    case $present in *"ino:${inode%% *} "*) ;; *) printf '%s\n' "$address" ;; esac
  done
}

# Closes the connections of the listener at $1.
close_connections() {
  ss -Htnp state established "sport = :${1##*:}" | {
    filter='' count=0
    while read -r _ unsent here there users; do
      case $1 in '*:'* | 0.0.0.0:* | '[::]:'* | "$here") ;; *) continue ;; esac
      process=${users#*pid=}
      case " $closing_pids" in *" ${process%%,*} "*) ;; *) continue ;; esac
      # A large response may still be on its way. A busy watch always has a few events that are not acknowledged.
      [ "$unsent" -lt 65536 ] || continue
      filter="$filter${filter:+ or }( src $here and dst $there )"
      # The kernel limits the size of a filter.
      if [ $((count += 1)) = 200 ]; then
        ss -tK "$filter"
        filter='' count=0
      fi
    done
    [ -z "$filter" ] || ss -tK "$filter"
  }
}
