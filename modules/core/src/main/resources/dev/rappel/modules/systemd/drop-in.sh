# shellcheck disable=SC2015
d=/etc/systemd/system/$1.d
old=$d/$2 new=$d/.$2.new.$$
[ "$(cat -- "$old" 2>/dev/null && echo .)" != "$3." ] || exit 0
write() {
  (umask 077 && printf %s "$1" > "$new") || return
  if [ -f "$old" ]; then
    chown --reference="$old" -- "$new" && chmod --reference="$old" -- "$new"
  else chmod 644 -- "$new"
  fi
}
umask 022
mkdir -p -- "$d" || exit
write "$3" && mv -f -- "$new" "$old" || { rm -f -- "$new"; exit 1; }
