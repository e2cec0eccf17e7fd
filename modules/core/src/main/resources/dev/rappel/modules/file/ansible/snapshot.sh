# shellcheck shell=sh
# Runs the function `query` for each group of ten parameters before `--`, then prints the host's defaults. If the next
# parameter is 1, prints a unique suffix for backups. The remaining parameters are for the script that follows.
while [ "$1" != -- ]; do
  query "$1" "$2" "$3" "$4" "$5" "$6" "$7" "$8" "$9" "${10}" || exit
  echo next
  shift 10
done
echo "umask=${rappel_umask:-022}"
[ ! -e /sys/fs/selinux/enforce ] || echo selinux=1
# A new shell has its own process ID.
[ "$2" != 1 ] || sh -c 'date "+suffix=$$.%Y-%m-%d@%H:%M:%S~"' || exit
shift 2
