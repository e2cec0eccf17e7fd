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
    put resolved "$(readlink -f -- "$1")"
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
  systemctl show -p Id,ActiveState,SubState,InvocationID -- "$1" | while IFS='=' read -r key value; do
    put "$key" "$value"
  done
}

has_dpkg() { [ -f /var/lib/dpkg/status ] && command -v apt-get >/dev/null; }

package() {
  if has_dpkg; then
    versions=$(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$1" | grep -vE '^(not-installed|config-files)' | cut -d ' ' -f 2)
  else
    versions=$(rpm -q --qf '%|EPOCH?{%{EPOCH}:}:{}|%{VERSION}-%{RELEASE}\n' "$1") || versions=
  fi
  put version "$(printf %s "$versions" | sed 's/^0://' | paste -s -d ' ')"
}

# Takes NAME- for each package to remove and NAME=VERSION for each to install. For each that another package needs as
# it is, prints its name and that package.
dependants() {
  names=" $(printf '%s\n' "$@" | sed 's/=.*//; s/-$//' | paste -s -d ' ') "
  if has_dpkg; then
    plan=$(apt-get -q -s --no-install-recommends --allow-downgrades install "$@" 2>&1) ||
      { put '!' "$(printf '%s\n' "$plan" | grep '^E:' | head -n 1)"; return; }
    others=$(printf '%s\n' "$plan" | sed -n 's/^\(Remv\|Inst\) \([^ ]*\).*/\2/p')
  else
    others=$(for name do case $name in *-) rpm -q --provides "${name%-}" ;; esac; done | cut -d ' ' -f 1 |
      xargs -r rpm -q --qf 'by %{NAME}\n' --whatrequires | sed -n 's/^by //p' | sort -u)
  fi
  found='' unexplained=''
  for other in $others; do
    case $names in *" $other "*) continue ;; esac
    unexplained=$other
    needs=$(if has_dpkg; then dpkg-query -W -f '${Depends} ${Pre-Depends}' "$other"; else rpm -q -R "$other"; fi | tr ',|:\n' '    ')
    for name in $names; do
      case " $needs " in *" $name "*) put "$name" "$other" && found=yes ;; esac
    done
  done
  # The dependency is on something that one of them provides.
  [ -n "$found" ] || [ -z "$unexplained" ] || for name in $names; do put "$name" "$unexplained"; done
}

set -f
index=0
for subject do
  name=${subject#* }
  # shellcheck disable=SC2086 # a list of packages
  case $subject in
  /*/) tree "$subject" ;;
  /*) path "$subject" ;;
  machine) read -r id </etc/machine-id && put id "$id" ;;
  units)
    systemctl list-units --type=service,socket,timer,path,target --plain --full --no-legend --no-pager |
      while read -r unit _ state _; do put "$unit" "$state"; done
    ;;
  'unit '*) unit "$name" ;;
  'package '*) package "$name" ;;
  'user '*)
    put account "$(getent passwd "$name" && id -G -- "$name")"
    put password "$(getent shadow "$name" | cut -d : -f 2)"
    ;;
  'group '*) put account "$(getent group "$name")" ;;
  'dependants '*) dependants $name ;;
  'owner '*) put package "$(dpkg-query -S "*/systemd/system/$name" | cut -d : -f 1 | head -n 1)" ;;
  'keys '*) put file "$(timeout 2 grep -rlsIE -D skip 'BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----.?$' -- "$name" | head -n 1)" ;;
  esac 2>/dev/null
  index=$((index + 1))
done
