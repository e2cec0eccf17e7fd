# Begins a new manifest, unless one is begun on today's. $1 the manifest
# include: durable-copies.sh
[ -e "$1" ] || set -- "${1%/*}/.rappel-stopped/${1##*/}"
draft_of "$1" && exit
mkdir -p "$drafts" && copy_file "$1" "$draft" && sha256sum < "$1" > "$draft.of" && flush "$draft.of"
