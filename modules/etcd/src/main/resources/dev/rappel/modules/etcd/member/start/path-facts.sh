# shellcheck shell=sh
# Describes paths. $1: how many of them, from the first, are directories whose entries matter; $2…: the paths.
# Missing ones are omitted. Each line has a key, a tab and a value:
#   path:PATH   MODE OWNER GROUP       MODE as ls prints it, with links followed
#   real:PATH   TARGET                 with links resolved
#   mount:PATH  BYTES OPTIONS TARGET   the free space, options and mount point of its file system
#   toward:PATH ANCESTOR               for a dangling link, the part of its target that exists
#   readonly    PATH                   not even root can write there
#   entry:PATH  NAME
need ls readlink findmnt
say() { printf '%s\t%s\n' "$1" "$2"; }
list() {
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ -e "$entry" ] || [ -L "$entry" ]; then say "entry:$1" "${entry##*/}"; fi
  done
}
describe() {
  listing=$(ls -ldL -- "$1") && real=$(readlink -f -- "$1") || exit
  mounts=$(findmnt -nrb -o SIZE,AVAIL,OPTIONS,TARGET -T "$1") || exit
  read -r mode _ owner group _ <<X
$listing
X
  # Of several mounts at one point, the last is visible.
  mount=${mounts##*
}
  case $mount in
    '0 '*) mount="unknown ${mount#* * }" ;; # Some file systems report no size.
    *) mount=${mount#* } ;;
  esac
  say "path:$1" "$mode $owner $group"
  say "real:$1" "$real"
  say "mount:$1" "$mount"
  [ -w "$1" ] || say readonly "$1"
}
listed=$1
shift
for path; do
  if [ "$listed" -gt 0 ]; then list "$path"; fi
  listed=$((listed - 1))
  if [ -e "$path" ]; then
    describe "$path"
  elif [ -L "$path" ]; then
    say "path:$path" "l--------- root root"
    target=$(readlink -m -- "$path") || exit
    while [ ! -e "${target:-/}" ]; do target=${target%/*}; done
    say "toward:$path" "${target:-/}"
    describe "${target:-/}"
  fi
done
