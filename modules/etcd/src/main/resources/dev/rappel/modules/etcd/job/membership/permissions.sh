# Sets the permissions of a directory, but not of its contents. $1 mode, $2 owner, $3 path
# include: durable.sh
chown -- "$2" "$3" && chmod -- "$1" "$3" || exit
if command -v restorecon > /dev/null 2>&1; then restorecon -- "$3"; fi
flush "$3/"
