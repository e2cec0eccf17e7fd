# shellcheck shell=sh
# Prints "KIND PATH" for each reason why the restored data could not be put in place, or not be used by the member.
# $1 its unit, unless it runs in a container; $2 the data directory; $3 its separate WAL directory, if any
need readlink findmnt find id cut xargs tr
directory_problem "$1" "$2" || exit
[ -z "$3" ] || directory_problem "$1" "$3" || exit
member=$(readlink -m -- "$2")/member || exit
targets=$(findmnt -l -n -o TARGET) || exit
while IFS= read -r target; do
  case $target/ in "$member/"*) echo "mounted $target" ;; esac
done <<X
$targets
X
exit 0
