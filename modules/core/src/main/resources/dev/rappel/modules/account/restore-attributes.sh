# shellcheck shell=sh disable=SC2034
# Restores what a change has altered of the user $1, and nothing else. $2 is unused; then follow the name, the earlier
# value and the new value of each attribute.
# include: ./flush-accounts.sh
user=$1
shift 2
while [ $# -ge 3 ]; do
  [ "$(get_attribute "$1")" = "$2" ] || set_attribute "$1" "$2" || exit
  shift 3
done
