# shellcheck shell=sh
# Prints the position of each need that this host does not meet.
# $@ pairs: the kind of need, and its subject
is_no_mount() {
  need mountpoint
  mountpoint -q -- "$1" 2> /dev/null
  case $? in 0) false ;; 1 | 32) true ;; *) exit 1 ;; esac
}
is_met() {
  case $1 in
    USER) getent passwd "$2" > /dev/null ;;
    GROUP) getent group "$2" > /dev/null ;;
    UNIT) state=$(systemctl show -p LoadState -- "$2") || exit; [ "$state" != LoadState=not-found ] ;;
    ACCOUNT_TOOL) command -v "$2" > /dev/null ;;
    PATH) [ -e "$2" ] ;;
    VACANT) [ ! -e "$2" ] && [ ! -L "$2" ] ;;
    LINKABLE) [ -L "$2" ] || [ ! -e "$2" ] || [ ! -e "/var/lib/private/${2#/var/lib/}" ] ;;
    RENAMABLE) [ -L "$2" ] || is_no_mount "$2" ;;
  esac
}
position=0
while [ $# -gt 1 ]; do
  is_met "$1" "$2" || echo "$position"
  position=$((position + 1))
  shift 2
done
