# shellcheck shell=sh
# Replaces the file $1 with a copy of its backup $2.
# include: durable-copies.sh
new=${1%/*}/.${1##*/}.rappel-new
stage_copy "$2" "$new" && replace_files "$new" "$1"
