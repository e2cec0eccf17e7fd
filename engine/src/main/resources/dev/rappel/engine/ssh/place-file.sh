word=$1 target=$2 hash=$3 size=$4 mode=$5 owner=$6
fail() { echo "$word fail $1"; exit 1; }
# Its access control list, if it has one, while nobody can read what is in it.
rights() {
  [ ! -f "$target" ] || cp --attributes-only --preserve=mode -- "$target" "$1" 2>/dev/null
  chmod 600 "$1"
}
pour() {
  if [ "$size" -le 8388608 ]; then said=$(head -c "$size" 2>&1 >"$part") || fail "$said"
  else
    # What serves clients there comes first.
    quietly='nice -n 10'
    ! ionice -c 3 true 2>/dev/null || quietly="$quietly ionice -c 3"
    said=$($quietly dd bs=8M iflag=fullblock,count_bytes count="$size" oflag=dsync of="$part" status=none 2>&1) ||
      fail "$said"
  fi
}
# Without an option, the sync of uutils (Ubuntu since 25.10) flushes the whole machine,
# and whoever writes there waits. That of GNU makes the new name durable without one only.
flush() { case $(sync --version) in *GNU*) sync "$1" ;; *) sync -d "$1" ;; esac 2>/dev/null; }
# $1 what brings the bytes to $part.
place() {
  folder=${target%/*}
  [ -d "${folder:-/}" ] || fail "no such directory: ${folder:-/}"
  [ ! -d "$target" ] || fail "$target is a directory"
  umask 077
  # A folder of our own, on the same file system: programs that take all files of $folder
  # pass it over, and the file may be put under two names of the machine at once.
  own=$folder/.rappel.$$
  for left in "$folder"/.rappel.*; do
    # Left by a run that was killed.
    [ ! -e "$left" ] || { [ -e "/proc/${left##*/.rappel.}" ] && [ "$left" != "$own" ]; } ||
      rm -rf -- "$left" 2>/dev/null
  done
  said=$(mkdir -m 700 -- "$own" 2>&1) || fail "$said"
  trap 'rm -rf -- "$own"' EXIT
  part=$own/new
  said=$( (: >"$part") 2>&1) || fail "$said"
  rights "$part"
  trap 'exit 1' HUP INT TERM PIPE
  "$1"
  [ "$(stat -c %s "$part")" = "$size" ] || fail "the upload is incomplete"
  if [ "$owner" ]; then said=$(chown "$owner" "$part" 2>&1) || fail "$said"; fi
  said=$(chmod "$mode" "$part" 2>&1) || fail "$said"
  selinux=
  if [ -e /sys/fs/selinux/enforce ]; then
    selinux=new
    if [ -e "$target" ]; then chcon --reference="$target" "$part" 2>/dev/null && selinux=kept; fi
  fi
  said=$(sync -d "$part" 2>&1) || fail "$said"
  whole=$(stamp "$part")
  said=$(mv -fT "$part" "$target" 2>&1) || fail "$said"
  trap - EXIT
  rmdir -- "$own"
  [ "$selinux" != new ] || restorecon "$target" 2>/dev/null
  [ "$size" -le 4194304 ] || placed "$target" "$whole" "$hash"
  flush "${folder:-/}"
  echo "$word done"
}
