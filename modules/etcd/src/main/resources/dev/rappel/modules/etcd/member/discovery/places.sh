# Tells what would stand in a process's way if it was started again now: "log FOLDER" where it has its log and would not
# look for it, "deleted FOLDER" where that log was deleted, "absent ADDRESS" where it would listen and the host has no such address, "taken PORT PROGRAM" where
# another process listens there. $1 the process or, if it is stopped, its unit; $2 the folder in which it would look for its log, as it sees it, or
# nothing; then each address with its port
pid=$1 unit=
case $pid in *[!0-9]*) pid=self unit=$1 ;; esac
need ls sed grep
check_log() {
  # ls exits with 1 if a file is closed meanwhile.
  files=$(ls -l "/proc/$pid/fd") || { [ $? = 1 ] && [ -n "$files" ]; } || exit
  open= deleted= IFS='
'
  set -f
  for file in $files; do
    case $file in
    *' -> /'*/*.wal) open=${file##* -> } && break ;;
    *' -> /'*/*'.wal (deleted)') deleted=${deleted:-${file##* -> }} ;;
    esac
  done
  set +f
  unset IFS
  if [ -z "$open" ]; then
    [ -z "$deleted" ] || printf 'deleted %s\n' "${deleted%/*}"
  elif [ -n "$1" ]; then
    [ "/proc/$pid/root${open%/*}" -ef "/proc/$pid/root$1" ] || printf 'log %s\n' "${open%/*}"
  fi
}
if [ -n "$2" ] || [ $# = 2 ]; then check_log "$2"; fi
shift 2
[ $# -gt 0 ] && [ "/proc/$pid/ns/net" -ef /proc/self/ns/net ] || exit 0
local_addresses=' '
absent() {
  case $local_addresses in *" $1 "*) return 1 ;; esac
  case $(ip route get "$1" 2>/dev/null) in local*) local_addresses="$local_addresses$1 " && return 1 ;; esac
  # With routes of its own an interface is in no table that was looked at.
  has=$(ip -o addr show to "$1" 2>/dev/null) || {
    ip_text=$1
    case $1 in
    127.*) return 1 ;;
    *:*) ip_text=$(echo "$1" | sed y/ABCDEF/abcdef/) || exit; canonical_ipv6 "$ip_text" ;;
    esac
    addresses=$(proc_addresses) || exit
    for address in $addresses; do [ "$address" != "$ip_text" ] || return 1; done
  }
  [ -z "$has" ] || return 1
  # With this, addresses may come later, as of a service that wanders between hosts.
  ! grep -qsx 1 /proc/sys/net/ipv4/ip_nonlocal_bind /proc/sys/net/ipv6/ip_nonlocal_bind
}
# Once for all: to name the programs it looks at every open file of the host.
listeners=$(ss -Hltnp 2>/dev/null) || {
  listeners=$(proc_sockets 0A) && listeners=$(printf '%s\n' "$listeners" | sed 's/^/LISTEN /') || exit
}
while [ $# -gt 1 ]; do
  at=$1
  case $at in
  *[!0:.]*) if absent "$at"; then echo "absent $at"; fi ;;
  # Go listens by IPv6 and IPv4 at both 0.0.0.0 and [::].
  *) at=all ;;
  esac
  while read -r _ _ _ other _ who; do
    case $who in '' | *"pid=$pid,"*) continue ;; esac
    if [ -n "$unit" ]; then
      # A member in a crash loop holds its ports for a moment at each start. grep exits with 2 once it is gone.
      owner=${who#*pid=}
      grep -qsF "/$unit" "/proc/${owner%%,*}/cgroup"
      [ $? = 1 ] || continue
    fi
    # ss has * for both protocols, and [::] for IPv6 alone.
    case $at/$other in all/*:"$2" | */\*:"$2" | *.*/0.0.0.0:"$2" | *:*/\[::\]:"$2" | "$at/$at:$2" | "$at/[$at]:$2")
      who=${who#*'"'}
      echo "taken $2 ${who%%'"'*}"
      ;;
    esac
  done <<X
$listeners
X
  shift 2
done
exit 0
