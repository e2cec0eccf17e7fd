# shellcheck shell=sh
# Prints the hexadecimal log index of each raft snapshot in data directory $1.
if [ ! -r "$1/member/snap/." ]; then
  echo "cannot list $1/member/snap; reading the data directory needs 'become: true'" >&2
  exit 1
fi
for file in "$1"/member/snap/*-????????????????.snap; do
  name=${file##*/}
  name=${name%.snap}
  case $name in *[!0-9a-f-]* | *-*-*) ;; *) echo "${name#*-}" ;; esac
done
