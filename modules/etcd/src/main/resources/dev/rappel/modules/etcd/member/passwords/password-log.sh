# shellcheck shell=sh
# Prints "replayed" if a member has no raft snapshot, and its log has a password in the form of 3.5.
# $1 its data directory, $2 its WAL directory
need grep
if [ ! -r "$1/member/snap" ] || [ ! -r "$2" ]; then
  echo "reading the data directory needs 'become: true'" >&2
  exit 1
fi
for snapshot in "$1"/member/snap/*.snap; do
  [ ! -e "$snapshot" ] || exit 0
done
# 3.5 logs a bcrypt hash in base64, and this is the beginning of every one. The log is padded with zeros, hence -z.
if yes_or_no grep -qz 'JDJ[hi5]JD' -- "$2"/*.wal; then echo replayed; fi
