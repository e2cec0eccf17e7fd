# shellcheck disable=SC2015
f=$(readlink -m -- "$1") || exit
if [ -e "$f" ]; then [ "$(cat -- "$f"; echo .)" = "$3." ] || exit 0
elif [ -n "$3" ]; then exit 0
fi
mkdir -p -- "${f%/*}/" || exit
t=$f.rappel.$$ new=
# A copy has the owner, the mode and the SELinux label.
if [ -e "$f" ]; then cp -a -- "$f" "$t"; else new=yes && (umask 022 && : > "$t"); fi &&
  printf %s "$2" > "$t" && mv -f -- "$t" "$f" || { rm -f -- "$t"; exit 1; }
[ -z "$new" ] || ! command -v restorecon > /dev/null || restorecon -- "$f"
