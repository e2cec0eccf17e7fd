# shellcheck shell=sh
# Looks for the servers of several services; processes.sh is loaded before it.
# $1: the patterns of all services, one per line; $2: all their units; $3: the patterns of processes to leave out.
# Then NAME PATTERN LIBRARY UNITS for each service, "--", and the units that are about to be interrupted.
# Prints "service NAME" before the lines of each one that has a process or an enabled unit, and "common" before the rest.

# Succeeds if a process has an argument that matches one of the patterns $1.
has_process() {
  # shellcheck disable=SC2062 # these are the files; the patterns are on standard input
  grep -qszEf - /proc/[0-9]*/cmdline <<X
$1
X
}

# Succeeds if one of the units in the list $1 starts with the host. Unlike systemctl, this starts no process.
has_enabled_unit() {
  for link in /etc/systemd/system/*.wants/*.service /run/systemd/generator.late/*.wants/*.service; do
    case " $1 " in *" ${link##*/} "*) return 0 ;; esac
  done
  return 1
}

# Succeeds if process $1 is known not to have loaded library $2.
lacks_library() {
  [ -n "$2" ] || return 1
  grep -qsF -e "$2" "/proc/$1/maps"
  [ $? = 1 ]
}

# Most hosts are done here, after one grep.
has_process "$1" || has_enabled_unit "$2" || exit 0

claimed=' '
if [ -n "$3" ]; then claimed=" $(print_processes "$3" | cut -d ' ' -f 2 | tr '\n' ' ')"; fi
shift 3
while [ "$1" != -- ]; do
  if has_process "$2" || has_enabled_unit "$4"; then
    echo "service $1"
    print_processes "$2" | while read -r _ pid rest; do
      case $claimed in *" $pid "*) continue ;; esac
      lacks_library "$pid" "$3" || echo "process $pid $rest"
    done
    print_units "$4"
  fi
  shift 4
done
shift
echo common
print_affected "$@"
