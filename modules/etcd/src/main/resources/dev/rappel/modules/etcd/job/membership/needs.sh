# shellcheck shell=sh
# Prints the position of each need that this host does not meet, followed by the free bytes if it lacks space.
# $@ triples: the kind of need, its subject, and a number of bytes or 0

# Sets at to a path, or to its nearest ancestor that exists.
nearest() {
  at=$1
  while [ ! -e "${at:-/}" ]; do at=${at%/*}; done
  at=${at:-/}
}
is_met() {
  case $1 in
    USER) getent passwd "$2" > /dev/null ;;
    GROUP) getent group "$2" > /dev/null ;;
    UNIT) state=$(systemctl show -p LoadState -- "$2") || exit; [ "$state" != LoadState=not-found ] ;;
    ACCOUNT_TOOL) command -v "$2" > /dev/null ;;
    PATH) [ -e "$2" ] ;;
    VACANT) [ ! -e "$2" ] && [ ! -L "$2" ] ;;
    WRITABLE) nearest "$2" && [ -w "$at" ] ;;
    NO_MOUNT) need mountpoint; mountpoint -q -- "$2" 2> /dev/null; case $? in 0) false ;; 1 | 32) true ;; *) exit 1 ;; esac ;;
    LINKABLE) [ -L "$2" ] || [ ! -e "$2" ] || [ ! -e "/var/lib/private/${2#/var/lib/}" ] ;;
    RENAMABLE) [ -L "$2" ] || is_met NO_MOUNT "$2" ;;
    SPACE)
      nearest "$2"
      free=$(stat -f -c '%a %S' -- "$at") || exit
      free=$((${free% *} * ${free#* }))
      # Some file systems report no size.
      [ "$free" -ge "$3" ] || [ "$(stat -f -c %b -- "$at")" = 0 ]
      ;;
  esac
}
position=0
while [ $# -gt 2 ]; do
  free=0
  is_met "$1" "$2" "$3" || echo "$position $free"
  position=$((position + 1))
  shift 3
done
