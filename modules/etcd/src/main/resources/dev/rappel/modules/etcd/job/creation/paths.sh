# shellcheck shell=sh
# Describes the paths that a new member needs
# $1: the directories whose entries matter, separated by spaces; $2…: the paths. Missing ones are omitted.
# Output:
#   groups NAME…                      those of the user etcd, if it and the group etcd exist
#   missing PROGRAM                   otherwise, what the host lacks to create them
#   path MODE OWNER GROUP PATH        MODE as ls prints it, with links followed
#   real:PATH TARGET                  with links resolved
#   mount:PATH BYTES OPTIONS TARGET   the free space, options and mount point of its file system
#   readonly PATH                     not even root can write there
#   entry:PATH NAME
need ls id readlink findmnt getent
if getent passwd etcd >/dev/null && getent group etcd >/dev/null; then
  groups=$(id -Gn etcd) || exit
  echo "groups $groups"
else
  [ $? = 2 ] || exit 1
  for program in useradd groupadd; do command -v $program >/dev/null || echo "missing $program"; done
fi
for directory in $1; do
  for entry in "$directory"/* "$directory"/.[!.]* "$directory"/..?*; do
    if [ -e "$entry" ] || [ -L "$entry" ]; then printf 'entry:%s %s\n' "$directory" "${entry##*/}"; fi
  done
done
shift
describe() { echo "path $1 $3 $4 $path"; }
set -f
for path; do
  if [ -e "$path" ]; then
    listing=$(ls -ldL -- "$path") && real=$(readlink -f -- "$path") || exit
    mounts=$(findmnt -nrb -o AVAIL,OPTIONS,TARGET -T "$path") || exit
    # shellcheck disable=SC2086 # split into fields
    describe $listing
    # Of several mounts at one point, the last is visible.
    printf 'real:%s %s\nmount:%s %s\n' "$path" "$real" "$path" "${mounts##*
}"
    [ -w "$path" ] || echo "readonly $path"
  elif [ -L "$path" ]; then
    echo "path l--------- root root $path"
  fi
done
