# shellcheck shell=sh disable=SC2034 # the callers use these variables
# Relates processes to the units that take them down. Needs no privileges; `find_dependents` and `is_nested` are defined
# before it.

# Processes of nested systems are visible only to a script that has this pseudo-unit among its arguments.
nested_systems=nested-systems.target
case " $* " in *" $nested_systems "*) nested_supervisor=$nested_systems ;; *) nested_supervisor=workload ;; esac

# Classifies process $1 by its cgroups. Sets cgroup_service to its system service, if any, and supervisor to the first
# that applies:
#   workload         a pod of a Kubernetes cluster that is not static, or an invisible process of a nested system
#   $nested_systems  a visible one
#   pod              a static pod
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
  if is_nested "$1"; then
    [ "$supervisor" = workload ] || supervisor=$nested_supervisor
    cgroup_service=$nested_systems
  fi
}

# Prints "affected UNIT" for each of the units $@, with aliases resolved, and for each unit that goes down with them.
# shellcheck disable=SC2154 # set by find_dependents
print_affected() {
  for affected_target; do
    find_dependents "$affected_target" 2>/dev/null
    [ -n "$resolved_names" ] || printf 'affected %s\n' "$affected_target"
    affected_seen=' '
    for affected_unit in $resolved_names $dependent_names; do
      case $affected_seen in *" $affected_unit "*) continue ;; esac
      affected_seen="$affected_seen$affected_unit "
      printf 'affected %s\n' "$affected_unit"
    done
  done
}
