# Puts a program where a link is to lead by which people switch versions; what it leads to now stays as it is. $1 the
# program's path, $2 the staged one, $3 where the old one stays, $4 the link, $5 where it is to lead, as it is written there
# include: ./binaries.sh
# include: durable-trees.sh
# include: attributes.sh
real=$(readlink -f -- "$1") && top=$(readlink -f -- "$4") || exit
case $5 in /*) to=$5 ;; *) to=${4%/*}/$5 ;; esac
require_intact "$2"
digest=$(sha256sum < "$2")
if [ ! -e "$to" ]; then
  if [ -d "$top" ]; then
    # What lies beside the program may be needed as well.
    rm -rf -- "$to.rappel-new"
    nice -n 10 cp -a -- "$top" "$to.rappel-new" &&
      basename -- "$to" > "$to.rappel-new/.rappel-created" &&
      flush_tree "$to.rappel-new" && replace_files "$to.rappel-new" "$to" || exit
  else
    # A single file has no place for a marker, so unplace.sh finds it in a list.
    placed=/var/lib/rappel/etcd/placed
    mkdir -p -- "${placed%/*}" "${to%/*}" && printf '%s %s\n' "$digest" "$to" >> $placed && flush $placed || exit
  fi
fi
# A versioned directory may have an etcdutl that no link leads to. A restore needs it in the new one too.
if [ ! -d "$top" ] && [ -f "${top%/*}/etcdutl" ] && [ -f "${2%/*}/etcdutl" ] && [ ! -e "${to%/*}/etcdutl" ] &&
  [ "$(command -v etcdutl | xargs -r readlink -f)" != "${top%/*}/etcdutl" ]; then
  printf '%s %s\n' "$(sha256sum < "${2%/*}/etcdutl")" "${to%/*}/etcdutl" >> /var/lib/rappel/etcd/placed &&
    flush /var/lib/rappel/etcd/placed && copy_file "${2%/*}/etcdutl" "${to%/*}/etcdutl" || exit
fi
target=$to${real#"$top"}
# Beside the program, however its name leads there.
kept=$3
if [ -d "$top" ] && [ "$(readlink -f -- "${1%/*}")" = "${real%/*}" ]; then kept=${target%/*}/${3##*/}; fi
if [ ! -e "$kept" ] || ! is_intact "$kept"; then link_or_copy "$real" "$kept" || exit; fi
note_digest "$kept" || exit
# Lets leftovers.sh tell this binary from one that the operator installs later.
if [ -f "$to/.rappel-created" ]; then printf '%s\n' "$digest" >> "$to/.rappel-binaries" && flush "$to/.rappel-binaries" || exit; fi
if [ "$digest" != "$(sha256sum 2>/dev/null < "$target")" ]; then
  new=$target.rappel-new
  prepare_binary "$1" "$2" "$new" || exit
  take_attributes "$real" "$new" && replace_files "$new" "$target" || exit
fi
exit 0
