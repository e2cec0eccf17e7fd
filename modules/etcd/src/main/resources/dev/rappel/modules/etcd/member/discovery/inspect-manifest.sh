# shellcheck shell=sh disable=SC2154 # draft_of sets draft
# Inspects the manifest with which a static pod starts next. Takes the parameters of `inspect`; $5 is the manifest.
file=$5
[ -e "$file" ] || file=${5%/*}/.rappel-stopped/${5##*/}
if draft_of "$file"; then file=$draft; fi
inspect "$file" "$2" "$3" "$4" "$5"
