# shellcheck shell=sh
# Gives $2 the access and modification times of $1.
# include: durable.sh
touch -c -r "$1" -- "$2" && flush "$2"
