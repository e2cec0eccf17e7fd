# shellcheck shell=sh
# Gives $2 the access and modification times of $1.
touch -c -r "$1" -- "$2"
