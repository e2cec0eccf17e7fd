# $1 a folder that must be there
# include: durable.sh
# The target of a link to etcd_staging_dir may be gone.
[ -e "$1" ] || [ ! -L "$1" ] || rm -f -- "$1"
mkdir -p -m 0755 -- "$1" && flush "$1"
