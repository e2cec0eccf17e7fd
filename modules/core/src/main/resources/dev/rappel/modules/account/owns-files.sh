# shellcheck shell=sh
# Whether a file on a local file system belongs to an account: $1 is -user or -group, and $2 its name. A search that
# does not end within four minutes counts as a find.
owns_files() {
  found=$({ echo /; findmnt -lno TARGET -t ext2,ext3,ext4,xfs,btrfs,zfs,f2fs; } | sort -u | timeout 240 xargs -d '\n' -I '{}' \
    find '{}' -xdev \( -path /var/lib/rappel -o -name '.rappel-backup*' \) -prune -o "$1" "$2" -print -quit 2>/dev/null)
  [ $? = 124 ] || [ -n "$found" ]
}
