# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
search "$record" || exit 0
[ -e "$backup.changed" ] || changed || exit
while IFS= read -r l; do
  case $l in "$tab"*) ;; *) continue ;; esac
  l=${l#"$tab"} path=${l%%"$tab"*}
  if [ -L "$path" ] && [ "$(readlink -- "$path")" = "${l#*"$tab"}" ]; then rm -f -- "$path" || exit; fi
  case $path in *.wants/* | *.requires/* | *.upholds/*) rmdir -- "${path%/*}" 2>/dev/null ;; esac
done < "$backup.changed"
while IFS= read -r l; do
  case $l in "$tab"*) continue ;; esac
  path=${l%%"$tab"*}
  if [ -e "$path" ] || [ -L "$path" ]; then continue; fi
  mkdir -p -- "${path%/*}" && ln -s -- "${l#*"$tab"}" "$path" || exit
done < "$backup.changed"
discard
