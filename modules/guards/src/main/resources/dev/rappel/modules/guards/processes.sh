# shellcheck shell=sh disable=SC2154 # find_supervisor sets supervisor
# Finds the processes of a service; supervisors.sh is loaded before it.

# Prints "process PID PARENT SUPERVISOR NAME" for each process with an argument that matches $1. Fails if grep rejects $1.
# The pattern goes through a pipe so that grep does not find itself.
print_processes() {
  printf '%s\n' "$1" | grep -qzEf - /dev/null
  [ $? -le 1 ] || return 2
  # shellcheck disable=SC2062 # these are the files; the pattern is on standard input
  for cmdline in $(printf '%s\n' "$1" | grep -lszE -f - /proc/[0-9]*/cmdline); do
    pid=${cmdline#/proc/} pid=${pid%/*} name='' parent=''
    while read -r field value; do
      case $field in
      Name:) name=$value ;;
      PPid:) parent=$value && break ;;
      esac
    done 2>/dev/null <"/proc/$pid/status"
    find_supervisor "$pid"
    [ -z "$parent" ] || [ "$supervisor" = workload ] || echo "process $pid $parent $supervisor $name"
  done
}

# Prints "unit PROPERTY=VALUE..." for each of the units in the list $1.
print_units() (
  set -f
  for unit in $1; do
    echo "unit $(systemctl show -p Id,ActiveState,SubState,MainPID,Job,ControlGroup,UnitFileState,NRestarts -- "$unit" 2>/dev/null | tr '\n' ' ')"
  done
)
