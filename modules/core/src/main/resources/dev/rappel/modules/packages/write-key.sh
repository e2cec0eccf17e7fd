# shellcheck shell=sh
# Replaces the file $1 with the base64 text $2, in the mode $3.
# include: durable.sh
# include: attributes.sh
new=$1.rappel-new~
if ! { printf %s "$2" | base64 -d > "$new" && chmod "$3" "$new" && take_extended_attributes "$1" "$new" &&
  replace_files "$new" "$1"; }; then
  rm -f "$new"
  exit 1
fi
