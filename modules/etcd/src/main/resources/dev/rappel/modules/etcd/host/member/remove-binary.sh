# Removes what add-binary.sh installed, and nothing else. $1 its path, $2 its SHA-256
rm -f -- "$1.rappel-new"
if [ -L "$1" ] || [ ! -f "$1" ]; then exit 0; fi
sum=$(sha256sum < "$1") || exit
[ "${sum%% *}" != "$2" ] || rm -f -- "$1"
