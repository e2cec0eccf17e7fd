# How the member runs
# $1 is its unit. RunningMemberOptions parses the output and explains each exit status.
need cat readlink tr grep sed head tail date stat ls timeout
show() {
  unit=${1%.service}.service main='' group='' began=0 state='' active='' install=''
  while IFS= read -r l; do # systemd 219 knows no --value
    case $l in MainPID=*) main=${l#*=} ;; ControlGroup=*) group=${l#*=} ;; Id=*) unit=${l#*=} ;;
      LoadState=*) state=${l#*=} ;; ActiveState=*) active=${l#*=} ;; UnitFileState=*) install=${l#*=} ;;
      ExecMainStartTimestampMonotonic=*) began=${l#*=} ;; esac
  done <<X
$(systemctl show -p Id -p MainPID -p ControlGroup -p LoadState -p ActiveState -p UnitFileState -p ExecMainStartTimestampMonotonic "$1" 2>/dev/null)
X
}
# Root may read any process, so it has exited.
unreadable() { if [ "$(id -u)" = 0 ]; then exit 11; else exit 4; fi; }
pid='' container=''
show "$1"
if [ "$state" = not-found ]; then
  find_pod
  locate_manifest
  case $pid$manifest/$unit/$(managed_by) in
    /etcd.service/k3s) show k3s ;;
    /etcd.service/k0s) show k0scontroller ;;
    /*) if adopt_container "$unit"; then
        if [ -n "$container_unit" ]; then
          show "$container_unit"
        elif [ -z "$pid" ]; then
          echo "$container"
          exit 10
        fi
      fi ;;
  esac
fi
if [ "$state" = not-found ]; then
  main=$pid
  if [ -z "$pid" ]; then
    others=$(etcd_elsewhere)
    if [ -n "$manifest" ] && ! printf %s "$others" | grep -qv '^servers '; then
      echo "$manifest"
      exit 9
    fi
    echo "$others"
    [ -z "$manifest" ] || exit 5 # the pod may just be starting or exiting
    exit 6
  fi
fi
[ -n "$main" ] || exit 7
if [ "$main" = 0 ]; then
  pid=
  find_unit_container "$unit" || case $active in # of the same moment as the PID
    active) exit 8 ;;
    inactive) printf '%s\n' "$unit" "$install"; exit 3 ;; # A unit that was merely stopped has no error in its journal.
    *) printf '%s\n' "$unit" "$install"; journalctl -q -o cat --no-pager -n 200 -u "$unit" 2>/dev/null; exit 3 ;;
  esac
elif [ -z "$container" ] || [ -z "$pid" ]; then
  find_etcd "$main" "$group"
  [ "$state" = not-found ] || find_unit_container "$unit"
fi
embedded=
[ -n "$pid" ] || embedded=$(embedded_data "$main")
if [ -n "$embedded" ] && [ -f "$embedded/config" ]; then pid=$main; fi
if [ -z "$pid" ]; then
    cat "/proc/$main/environ" >/dev/null || unreadable # without permission, the search finds nothing
    etcd_elsewhere
    exit 5
fi
stat=$(cat "/proc/$pid/stat") || unreadable
# shellcheck disable=SC2086 # split into fields
set -- ${stat##*)}
cwd=$(readlink "/proc/$pid/cwd")
told=$(tr '\0' '\n' <"/proc/$pid/environ" | grep '^ETCD_')
words=$(tr '\0' '\n' <"/proc/$pid/cmdline") || unreadable
[ -n "$words" ] || exit 11 # a zombie
printf '%s\n%s\n' "$pid ${20}" "$cwd"
if [ -n "$embedded" ]; then # k3s writes this file at each start
  printf 'env\nargs\netcd\n--config-file=%s/config\n' "$embedded"
  exit
fi
case $told$words in *config-file* | *ETCD_CONFIG_FILE=*)
    file=$(printf '%s\n' "$told" "$words" | sed -n 's/^ETCD_CONFIG_FILE=//p; s/^--*config-file=//p
        /^--*config-file$/{n;p;}' | tail -n 1)
    case $file in /*) ;; *) file=$cwd/$file ;; esac
  [ -z "$container" ] || file=/proc/$pid/root$file
    read -r up _ </proc/uptime
    started=$(($(date +%s) - ${up%.*} + ${began:-0} / 1000000))
    if [ "$began" != 0 ] || [ -z "$container" ] && [ "$(stat -L -c %Y -- "$file" 2>/dev/null || echo 0)" -gt $((started + 1)) ]; then
        # shellcheck disable=SC2012 # the names are numbers
        open=$(ls -l "/proc/$pid/fd" | sed -n 's/.*socket:\[\(.*\)\]$/ \1 /p')
        cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null |
            while read -r _ at _ state _ _ _ _ _ socket _; do
                case $state$open in 0A*" $socket "*) echo "$at" ;; esac
            done
    fi ;;
esac
if [ -n "$container" ]; then
  echo container
  # shellcheck disable=SC3013 # dash, bash and BusyBox have -ef
  [ "/proc/$pid/ns/net" -ef /proc/self/ns/net ] || echo isolated
  echo "$container"
fi
printf 'env\n%s\nargs\n%s\n' "$told" "$words"
