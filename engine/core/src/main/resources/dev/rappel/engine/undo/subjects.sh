# shellcheck shell=sh
# Prints the state of each subject among the parameters, as lines "INDEX ATTRIBUTE VALUE". See SubjectQuery.
nl='
'
put() {
  case $2 in *"$nl"*) set -- "$1" "$(printf %s "$2" | tr '\n' '?')" ;; esac
  printf '%s %s %s\n' "$index" "$1" "$2"
}

path() {
  if ! status=$(stat -c '%04a %u:%g %s %.9Y %F' -- "$1" 2>/dev/null); then
    if [ ! -e "${1%/*}/" ] || [ -x "${1%/*}/" ]; then put type absent; fi
    return
  fi
  read -r mode owner size time type <<END
$status
END
  put mode "$mode"
  put owner "$owner"
  case $type in
  regular*)
    put type file
    if [ "$size" -gt 16777216 ]; then
      put content "$size $time"
    elif [ -r "$1" ]; then
      put content "$(sha256sum <"$1")"
    fi
    ;;
  symbolic*)
    put type link
    put target "$(readlink -- "$1")"
    ;;
  directory)
    put type directory
    put entries "$(find "$1" -mindepth 1 -maxdepth 1 ! -name '.rappel-backup*' -printf '%f\n' | head -n 2000 | tr '\n' /)"
    ;;
  *) put type "$type" ;;
  esac
}

tree() {
  [ ! -d "$1" ] || put content "$(find "$1" -xdev -name '.rappel-backup*' -prune -o -type d -printf '%p %m %U:%G\n' \
    -o -printf '%p %m %U:%G %s %T@\n' | sort | sha256sum)"
}

unit() {
  systemctl show -p Id,ActiveState,SubState,InvocationID,Job,CanReload,StateChangeTimestampMonotonic,UnitFileState,Triggers,LoadState,FragmentPath -- "$1" | {
    load='' file=''
    while IFS='=' read -r key value; do
      case $key in LoadState) load=$value ;; FragmentPath) file=$value ;; *) put "$key" "$value" ;; esac
    done
    # systemd notices a deleted file only at the next daemon-reload. A link may get its target back.
    if [ "$load" = masked ]; then
      put file masked
    elif [ ! -L "/etc/systemd/system/$1" ] && { [ "$load" = not-found ] || [ ! -e "${file:-/}" ]; }; then
      put file missing
    fi
  }
}

# Sets state_changes to a word for each subject "state change of UNIT" among $@, or to nothing if one systemctl cannot
# answer for all of them.
read_state_changes() {
  state_changes=''
  for subject do
    shift
    case $subject in
    'state change of '*[*?[]*) return ;;
    'state change of '*) set -- "$@" "${subject##* }" ;;
    esac
  done
  count=$#
  [ "$count" != 0 ] || return
  # shellcheck disable=SC2046 # a word for each unit
  set -- $(systemctl show -p StateChangeTimestampMonotonic -- "$@" 2>/dev/null)
  [ $# != "$count" ] || state_changes="$* "
}

state_change() {
  change=${state_changes%% *} state_changes=${state_changes#* }
  [ -n "$change" ] || change=$(systemctl show -p StateChangeTimestampMonotonic -- "$1")
  put time "${change#*=}"
}

named_paths() {
  { systemctl show -p Id,MainPID,ExecStart,EnvironmentFiles -- '*.service' && echo; } | {
    service='' pid=0 words=''
    while IFS='=' read -r key value; do
      case $key in
        Id) service=$value ;;
        MainPID) pid=$value ;;
        ?*) words="$words $value" ;;
        *)
          [ "$pid" = 0 ] || put "$service" "$(
            { echo "$words $(readlink "/proc/$pid/exe")" && cat "/proc/$pid/cmdline"; } | tr '\0 =:,' '\n' | grep ^/ | tr '\n' ' '
          )"
          pid=0 words=''
          ;;
      esac
    done
  }
}

package() {
  if [ -f /var/lib/dpkg/status ] && command -v apt-get >/dev/null; then
    # A bare name would also match the packages of other architectures.
    case $1 in *:*) ;; *) set -- "$1:${architecture:=$(dpkg --print-architecture)}" "$1:all" ;; esac
    versions=$(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$@" | grep -vE '^(not-installed|config-files)' | cut -d ' ' -f 2)
    files=$([ -z "$versions" ] || dpkg-query -L "$@")
  else
    versions=$(rpm -q --qf '%|EPOCH?{%{EPOCH}:}:{}|%{VERSION}-%{RELEASE}\n' "$1") || versions=
    files=$([ -z "$versions" ] || rpm -ql "$1")
  fi
  put version "$(printf %s "$versions" | sed 's/^0://' | paste -s -d ' ')"
  put units "$(printf '%s\n' "$files" | sed -nE -e 's,^/.*/systemd/system/([^/]*\.(service|socket|timer|path))$,\1,p' \
    -e 's,^/etc/(rc\.d/)?init\.d/([^/]*)$,\2.service,p' | sort -u | paste -s -d ' ')"
}

# Puts the fields of a line under the names that follow it. A field named - is left out.
fields() {
  line=$1:
  shift
  for key do
    [ "$key" = - ] || put "$key" "${line%%:*}"
    line=${line#*:}
  done
}

user() {
  entry=$(getent passwd "$1")
  put account "$([ -z "$entry" ] || { printf '%s\n' "$entry" && id -G -- "$1"; })"
  fields "$entry" - - uid gid comment home shell
  put groups "$(id -Gn -- "$1")"
  fields "$(getent shadow "$1")" - password - mindays maxdays warndays inactive expiredate
}

group() {
  entry=$(getent group "$1")
  put account "$entry"
  fields "$(printf %s "$entry" | tr , ' ')" - - gid members
}

set -f
read_state_changes "$@"
index=0
for subject do
  name=${subject#* }
  case $subject in
  /*/) tree "$subject" ;;
  /*) path "$subject" ;;
  machine)
    read -r id </etc/machine-id && put id "$id"
    put time "$(date +%s.%N)"
    ;;
  units)
    systemctl list-units --type=service,socket,timer,path,target --plain --full --no-legend --no-pager |
      while read -r unit _ state _; do put "$unit" "$state"; done
    ;;
  # systemctl would need a request for each unit. systemd has kept these links for journald since version 236.
  invocations) find /run/systemd/units -name 'invocation:*.service' -printf "$index %f %.8l\n" | sed 's/ invocation:/ /' ;;
  'named paths') named_paths ;;
  'state change of '*) state_change "${subject##* }" ;;
  'unit '*) unit "$name" ;;
  'package '*) package "$name" ;;
  'user '*) user "$name" ;;
  'group '*) group "$name" ;;
  esac 2>/dev/null
  index=$((index + 1))
done
