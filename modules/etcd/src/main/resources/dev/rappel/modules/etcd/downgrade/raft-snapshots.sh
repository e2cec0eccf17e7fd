# shellcheck shell=sh
# Prints the hexadecimal log index of each raft snapshot in data directory $1.
need ls sed
names=$(ls -- "$1/member/snap") || {
  echo "reading the data directory needs 'become: true'" >&2
  exit 1
}
printf '%s\n' "$names" | sed -n 's/^[0-9a-f]*-\([0-9a-f]\{16\}\)\.snap$/\1/p'
