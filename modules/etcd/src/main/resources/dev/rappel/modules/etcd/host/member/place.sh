# Puts a program where a link is to lead by which people switch versions; what it leads to now stays as it is. $1 the
# program's path, $2 the staged one, $3 where the old one stays, $4 the link, $5 where it is to lead, as it is written there
# include: durable.sh
# include: attributes.sh
real=$(readlink -f -- "$1") && top=$(readlink -f -- "$4") || exit
case $5 in /*) to=$5 ;; *) to=${4%/*}/$5 ;; esac
made=/run/rappel/turned
if [ ! -e "$to" ]; then
  mkdir -p "${made%/*}" && printf '%s\n' "$to" >> "$made" || exit
  if [ -d "$top" ]; then
    # What lies beside the program may be needed as well.
    rm -rf -- "$to.rappel-new"
    nice -n 10 cp -a -- "$top" "$to.rappel-new" &&
      basename -- "$to" > "$to.rappel-new/.rappel-created" &&
      flush_tree "$to.rappel-new" && replace_files "$to.rappel-new" "$to" || exit
  else mkdir -p -- "${to%/*}" || exit
  fi
fi
target=$to${real#"$top"}
# Beside the program, however its name leads there.
kept=$3
if [ -d "$top" ] && [ "$(readlink -f -- "${1%/*}")" = "${real%/*}" ]; then kept=${target%/*}/${3##*/}; fi
if [ ! -e "$kept" ]; then ln -- "$real" "$kept" 2>/dev/null || nice -n 10 cp -p -- "$real" "$kept" || exit; fi
flush "$kept" || exit
digest=$(sha256sum < "$2")
# Lets leftovers.sh tell this binary from one that the operator installs later.
if [ -f "$to/.rappel-created" ]; then printf '%s\n' "$digest" >> "$to/.rappel-binaries" || exit; fi
if [ "$digest" != "$(sha256sum 2>/dev/null < "$target")" ]; then
  new=$target.rappel-new
  rm -f -- "$new"
  { ln -L -- "$2" "$new" 2>/dev/null || nice -n 10 cp -- "$2" "$new"; } || exit
  take_attributes "$real" "$new" && replace_files "$new" "$target" || exit
fi
exit 0
