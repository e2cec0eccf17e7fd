# Makes room for the restored data beside the present one, which a rename can then replace. $1 the data directory, $2 its
# owner where it is missing
d=$1
[ -d "$d" ] || { mkdir -p -- "$d" && chmod 700 -- "$d" && chown "$2" -- "$d"; } || exit
rm -rf -- "$d/restoring"
mkdir -m 700 -- "$d/restoring"
