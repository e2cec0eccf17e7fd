# shellcheck shell=sh
# Creates the private directory of a test restore if there is enough space. $1 its parent, $2 the space needed in KiB
# A run that is killed during its upload leaves its directory behind.
find "$1"/ -mindepth 1 -maxdepth 1 -type d -name 'rappel-test-restore.*' -user "$(id -u)" -mmin +120 -exec rm -rf -- {} +
free=$(df -Pk -- "$1" | { read -r _; read -r _ _ _ available _; echo "$available"; })
echo "free=$free"
[ "$free" -ge "$2" ] || exit 0
directory=$(mktemp -d -- "$1/rappel-test-restore.XXXXXXXXXX") || exit
echo "directory=$directory"
