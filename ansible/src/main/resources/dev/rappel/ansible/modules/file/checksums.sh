# shellcheck shell=sh
# Prints the checksums that Ansible reports for file $1.
if [ -f "$1" ] && [ -r "$1" ]; then
  sha1=$(sha1sum <"$1") && echo "sha1=${sha1%% *}"
fi
