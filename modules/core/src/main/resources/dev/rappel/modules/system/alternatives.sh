# shellcheck shell=sh
# Prints the link group $1, if it exists, and whether the file $2 does.
command -v update-alternatives > /dev/null || { echo 'update-alternatives is not installed' >&2; exit 127; }
echo "me=$(id -u)"
[ ! -e "$2" ] || echo exists=yes
update-alternatives --display "$1" 2>/dev/null
exit 0
