# shellcheck shell=sh disable=SC3013 # dash, bash and BusyBox have -ef
# Prints what is mounted and what is configured at or above the directories $2…. $1 the member's unit, or nothing.
# Paths in "mounted" and "fstab" are escaped as in those tables. See Mounts.
#   directory PATH, then resolved PATH, and "exists yes" if it does
#   mounted POINT TYPE SOURCE    in the order of mounting
#   fstab POINT OPTIONS SOURCE
#   source POINT same|other      whether that entry's source is what is mounted, where that can be told
#   bind POINT DIRECTORY         the resolved source of a bind mount, which is described like a directory
#   present POINT                the mount point of an entry exists
#   unit KEY=VALUE               of the mount units, sysinit.target and the member's unit; "unit " ends each
#   container yes|no
need readlink systemctl systemd-escape
member=$1
shift
nl='
'
points=$nl
set -f

# Sets plain to a field of mountinfo or fstab, in which blanks are octal escapes.
unescape() {
  case $1 in
  *\\*) plain=$(printf '%s\n' "$1" | sed 's/\\0/\\00/g; s/\\134/\\\\/g') && plain=$(printf '%b' "$plain") || exit ;;
  *) plain=$1 ;;
  esac
}

is_point() { case $points in *"$nl$1$nl"*) ;; *) return 1 ;; esac; }

describe() {
  point=$(readlink -m -- "$1") || exit
  printf 'directory %s\nresolved %s\n' "$1" "$point"
  [ ! -e "$point" ] || echo 'exists yes'
  while [ "${point:-/}" != / ]; do
    is_point "$point" || points=$points$point$nl
    point=${point%/*}
  done
}

# Sets device to the source of the visible mount on $1, or to nothing.
find_device() {
  device=''
  while read -r _ _ _ _ target rest; do
    [ "$target" = "$1" ] || continue
    rest=${rest#* - } && rest=${rest#* } && device=${rest%% *}
  done < /proc/self/mountinfo
}

# $1 the source of an entry, $2 its resolved mount point
report_source() {
  escaped=$(printf '%s\n' "$2" | sed 's/\\/\\134/g; s/ /\\040/g') || exit
  printf 'fstab %s %s %s\n' "$escaped" "${options:-defaults}" "$1"
  [ ! -e "$2" ] || echo "present $escaped"
  unescape "$1"
  source=$plain
  find_device "$escaped"
  if [ -d "$source" ]; then
    source=$(readlink -e -- "$source") || exit
    if [ "$source" -ef "$2" ]; then echo "source $escaped same"; else echo "source $escaped other"; fi
    printf 'bind %s %s\n' "$escaped" "$source"
    sources=$sources$source$nl
  elif [ -b "$device" ]; then
    need stat
    case $source in *=*) source=$(findfs "$source") || [ $? = 1 ] || exit ;; esac
    mounted=$(stat -L -c %t:%T -- "$device") || exit
    configured=$(stat -L -c %t:%T -- "$source" 2>/dev/null) || [ $? = 1 ] || exit
    if [ "$mounted" = "$configured" ]; then echo "source $escaped same"; else echo "source $escaped other"; fi
  fi
}

for directory; do describe "$directory"; done

# The source of a bind mount may itself be on a file system of fstab.
reported=$nl sources=''
while [ -e /etc/fstab ]; do
  while read -r entry_source entry_target _ options _ || [ -n "$entry_source" ]; do
    case $entry_source in \#* | '') continue ;; esac
    case $entry_target in /?*) unescape "${entry_target%/}" ;; *) continue ;; esac
    # mount follows links in the mount point.
    if ! is_point "$plain" && [ -e "$plain" ]; then
      IFS=$nl
      for point in $points; do [ ! "$plain" -ef "$point" ] || { plain=$(readlink -e -- "$plain") || exit; break; }; done
      unset IFS
    fi
    is_point "$plain" || continue
    case $reported in *"$nl$plain$nl"*) continue ;; esac
    reported=$reported$plain$nl
    report_source "$entry_source" "$plain"
  done < /etc/fstab
  [ -n "$sources" ] || break
  IFS=$nl
  for directory in $sources; do describe "$directory"; done
  unset IFS
  sources=''
done

has_mount=''
while read -r _ _ _ _ target rest; do
  unescape "$target"
  [ "$plain" = / ] || { is_point "$plain" && has_mount=yes; } || continue
  rest=${rest#* - }
  printf 'mounted %s %s\n' "$target" "${rest% *}"
done < /proc/self/mountinfo

IFS=$nl
# shellcheck disable=SC2086 # one path on each line
set -- $points
unset IFS
units=''
[ $# = 0 ] || names=$(systemd-escape --path -- "$@") || exit
for name in ${names:-}; do units="$units $name.mount $name.automount"; done
# shellcheck disable=SC2086 # several units
shown=$(systemctl show -p Id,Where,LoadState,FragmentPath,SourcePath,WantedBy,RequiredBy,ActiveEnterTimestampMonotonic \
  -p Requires,Wants,BindsTo,RequiresMountsFor -- $units sysinit.target $member) || exit
while IFS= read -r line; do printf 'unit %s\n' "$line"; done <<X
$shown
X

[ -n "$has_mount" ] || exit 0
if yes_or_no systemd-detect-virt -q -c; then echo 'container yes'; else echo 'container no'; fi
