# $1 a folder that must be there
# include: durable.sh
mkdir -p -m 0755 -- "$1" && flush "$1"
