# Lets the unit start with its host. $1 unit, $2… the files that were put there
unit=$1
shift
if command -v restorecon > /dev/null 2>&1; then restorecon -- "$@"; fi
systemctl enable -- "$unit" # it reads all units anew itself
