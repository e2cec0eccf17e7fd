# shellcheck shell=sh disable=SC2154 # supervisors.sh sets these variables
# Lists the Patroni processes of this host; supervisors.sh is loaded before it.
# $@: units that are about to be interrupted.
# Output:
#   process PID UNIT   UNIT is - outside a system service. The next three kinds of line describe this process.
#   environ BASE64     its PATRONI_ variables
#   file BASE64        a configuration file; later files override earlier ones
#   unreadable PATH
#   server UNIT SCOPE  a running PostgreSQL of a member; SCOPE is empty unless Patroni started it
#   enabled UNIT STATE a Patroni unit that starts at boot; STATE is the unit's ActiveState
#   etcd SUPERVISOR    an etcd process on this host
#   names NAME...      the host's names and addresses; printed only if it runs etcd
#   user UID           who ran this script; /proc may hide processes from all but root
#   affected UNIT      a unit that goes down with the interrupted ones; printed only if Patroni was found
need grep tr sed base64 id cut
found=

encode() {
  base64 | tr -d '\n'
  echo
}

# Succeeds if process $1 is a Patroni server, and sets config to its argument.
is_patroni() {
  { read -r program && read -r first; read -r second; read -r third; } <<X
$(tr '\0' '\n' <"/proc/$1/cmdline" | grep -vx -e '-[BEIOPSbmsu]*')
X
  case ${program##*/}/${first##*/} in
  patroni/*) config=$first rest=$second ;;
  [Pp]ython*/patroni | [Pp]ython*/patroni.py | platform-python*/patroni) config=$second rest=$third ;;
  *) return 1 ;;
  esac
  case $config$rest in -* | *--validate-config) return 1 ;; esac
}

print_file() {
  if [ -r "$1" ]; then echo "file $(encode <"$1")"; else echo "unreadable $config"; fi
}

print_config() {
  root=/proc/$1/root
  [ -d "$root/" ] || root=
  case $config in /*) path=$root$config ;; *) path=/proc/$1/cwd/$config ;; esac
  if [ -d "$path" ]; then
    for file in "$path"/*; do
      case $file in *.yml | *.yaml) print_file "$file" ;; esac
    done
  else
    print_file "$path"
  fi
}

# Prints process $1 if it is the postmaster of a member. It outlives a Patroni that is killed, or stopped during a pause.
print_server() {
  read -r name <"/proc/$1/comm" || return
  case $name in postgres | postmaster) ;; *) return ;; esac
  scope=$(tr '\0' '\n' <"/proc/$1/cmdline" | sed -n '/^--config-file=/,$s/^--cluster_name=//p')
  [ -n "$scope" ] || [ -e "/proc/$1/cwd/patroni.dynamic.json" ] || return
  echo "server ${cgroup_service:--} $scope"
}

# The brackets keep grep from finding itself.
# shellcheck disable=SC2013 # the names contain no spaces
for cmdline in $(grep -l -e 'patron[i]' -e 'bin/postgre[s]' -e '--cluster_name[=]' /proc/[0-9]*/cmdline 2>/dev/null); do
  pid=${cmdline#/proc/} pid=${pid%/*}
  find_supervisor "$pid"
  [ "$supervisor/$cgroup_service" != "workload/$nested_systems" ] || continue
  print_server "$pid"
  is_patroni "$pid" || continue
  found=yes
  echo "process $pid ${cgroup_service:--}"
  echo "environ $(tr '\n\0' '\0\n' <"/proc/$pid/environ" | grep -a ^PATRONI_ | tr '\n\0' '\0\n' | encode)"
  [ -z "$config" ] || print_config "$pid"
done 2>/dev/null

for link in /etc/systemd/system/*.wants/patroni.service /etc/systemd/system/*.wants/patroni@*.service; do
  [ -L "$link" ] || continue
  need systemctl
  # Debian enables patroni.service even where only instances of patroni@.service are configured.
  case $(systemctl show -p ConditionResult,ActiveState -- "${link##*/}" 2>/dev/null) in
  *ActiveState=active*) state=active ;;
  *ConditionResult=yes*) state=inactive ;;
  *) continue ;;
  esac
  found=yes
  echo "enabled ${link##*/} $state"
done

[ -n "$found" ] || exit 0
echo "user $(id -u)"
etcds=$(grep -lsx etcd /proc/[0-9]*/comm)
for comm in $etcds; do
  pid=${comm#/proc/}
  find_supervisor "${pid%/*}"
  [ "$supervisor" = workload ] || echo "etcd $supervisor"
done
[ -z "$etcds" ] || echo "names $({ uname -n; hostname -I; } 2>/dev/null | tr '\n' ' ')"
print_affected "$@"
