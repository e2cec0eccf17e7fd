# shellcheck shell=sh
# Finds a file system that systemd would mount over one of the directories $2… when it starts unit $1. It does so even
# for a noauto entry or a disabled mount unit. Prints the first one as mounts.sh does, with the kind "required".
# Every start runs this, so it starts few processes unless the unit requires a mount.
need systemctl
properties=$(systemctl show -p Requires,Wants,BindsTo,RequiresMountsFor -- "$1") || exit
shift
set -f

is_within() {
  case $1/ in "${2%/}"/*) ;; *) return 1 ;; esac
}

# Ends the script if mount point $1 is above one of the directories $2…, and nothing is mounted on it.
check() {
  point=${1%/}
  shift
  [ -n "$point" ] || return 0
  need readlink mountpoint
  for dir; do
    path=$(readlink -m -- "$dir") || exit
    is_within "$path" "$point" || continue
    mountpoint -q -- "$point" 2>/dev/null
    case $? in
    0) return 0 ;;
    1 | 32) printf '%s\n' required "$point" "$dir" && exit 0 ;;
    *) exit 1 ;;
    esac
  done
}

paths=
while IFS='=' read -r name words; do
  for word in $words; do
    word=${word#\"} && word=${word%\"}
    case $name:$word in
    RequiresMountsFor:*) paths="$paths $word" ;;
    *:-.mount) ;;
    *.mount)
      # systemctl doubles the backslashes of a name that it quotes.
      case $word in *\\\\*) word=$(printf '%b' "$word") ;; esac
      where=$(systemctl show -p Where -- "$word") || exit
      check "${where#Where=}" "$@"
      ;;
    esac
  done
done <<X
$properties
X

# A new entry of fstab becomes a dependency with the next reload, which may precede the start.
[ -n "$paths" ] && [ -e /etc/fstab ] || exit 0
need findmnt
listed=$(findmnt --fstab -n -l -o TARGET) || [ $? = 1 ] || exit
while IFS= read -r target; do
  for required in $paths; do
    if is_within "$required" "$target"; then check "$target" "$@"; fi
  done
done <<X
$listed
X
