# shellcheck shell=sh
# Renames the data of a stopped member whose creation has failed, and lets it bootstrap again
# $1: its unit; $2: its data directory; $3: its wal-dir, or nothing; $4: the bootstrap file; $5: that file's next text.
# include: durable-units.sh
set -e
# A boot must not start it before all hosts have their new files.
systemctl -q disable -- "$1"
flush_unit_links
# First, because without data the old text would mark the member as wiped.
umask 022
printf %s "$5" >"$4.new"
replace_files "$4.new" "$4"
suffix=failed-$(date -u +%Y%m%dT%H%M%SZ)
if [ -d "$3" ]; then
  replace_files "$3" "$3.$suffix"
  mkdir -m 700 -- "$3"
  chown etcd:etcd -- "$3"
fi
if [ -d "$2/member" ]; then replace_files "$2/member" "$2/member.$suffix"; fi
