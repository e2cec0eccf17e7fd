# shellcheck shell=sh disable=SC2034 # the callers use these variables
# Relates processes to the units that take them down. Needs no privileges; `requiring` is defined before it.

# Classifies process $1 by its cgroups. Sets cgroup_service to its system service, if any, and supervisor to the first
# that applies:
#   pod, workload    a static pod, or any other pod of a Kubernetes cluster
#   UNIT             its system service
#   docker, podman   a container
#   other
find_supervisor() {
  cgroup_pod='' cgroup_service='' cgroup_runtime=''
  while IFS= read -r cgroup; do
    case $cgroup in
    *kubepods*pod*)
      # A static pod's UID is a hash without dashes.
      cgroup_uid=${cgroup##*pod}
      cgroup_uid=${cgroup_uid%%[!0-9a-f]*}
      if [ ${#cgroup_uid} = 32 ]; then cgroup_pod=${cgroup_pod:-pod}; else cgroup_pod=${cgroup_pod:-workload}; fi
      ;;
    esac
    case $cgroup in
    */user@*.service/*) break ;;
    *.service*) cgroup_service=${cgroup%.service*}.service ;;
    */docker/* | */docker-*.scope*) cgroup_runtime=${cgroup_runtime:-docker} ;;
    */libpod-*) cgroup_runtime=${cgroup_runtime:-podman} ;;
    esac
  done 2>/dev/null < "/proc/$1/cgroup"
  cgroup_service=${cgroup_service##*/}
  supervisor=${cgroup_pod:-${cgroup_service:-${cgroup_runtime:-other}}}
}

# Prints "affected UNIT" for each of the units $@, with aliases resolved, and for each unit that goes down with them.
print_affected() (
  set -f
  for unit; do
    ids=$(systemctl show -p Id -- "$unit" 2>/dev/null | sed -n 's/^Id=//p')
    for id in ${ids:-$unit}; do
      for affected in "$id" $(requiring "$id"); do echo "affected $affected"; done
    done
  done
)
