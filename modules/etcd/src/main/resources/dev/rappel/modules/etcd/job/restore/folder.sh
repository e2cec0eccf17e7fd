# Makes room for the restored data beside the present one, which a rename can then replace. $1 the data directory; $unit and
# $wal_dir are the member's, if it has them
# shellcheck disable=SC2154
# include: durable.sh
make_directory "$unit" "$1" || exit
[ -z "$wal_dir" ] || make_directory "$unit" "$wal_dir" || exit
rm -rf -- "$1/restoring"
mkdir -m 700 -- "$1/restoring" && flush "$1/restoring" ${wal_dir:+"$wal_dir/"}
