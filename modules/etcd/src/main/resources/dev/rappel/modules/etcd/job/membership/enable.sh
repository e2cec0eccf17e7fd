# Lets the unit start with its host. $1 unit, $2… the files that were put there
# include: durable-units.sh
unit=$1
shift
if command -v restorecon > /dev/null 2>&1; then restorecon -- "$@"; flush "$@"; fi
systemctl enable -- "$unit" && flush_unit_links # it reads all units anew itself
