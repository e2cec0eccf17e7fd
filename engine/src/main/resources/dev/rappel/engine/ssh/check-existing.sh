# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC2046 # lists are split into words
# Whether the file is there already
t=$2 hash=$3 size=$4 mode=$5 owner=$6
[ -f "$t" ] && [ ! -L "$t" ] || exit 10
set -- $(stat -c '%s %a %U:%G %u:%g' "$t")
[ "$1" = "$size" ] || exit 10
set -- "$2" "$3" "$4"
digest "$t" "$size" && [ "$h" = "$hash" ] || exit 10
case $owner in
'' | "$2" | "$3") ;;
*:*) chown "$owner" "$t" || exit 11 ;;
*) case "$2 $3" in "$owner":*" "* | *" $owner":*) ;; *) chown "$owner" "$t" || exit 11 ;; esac ;;
esac
[ "$(stat -c %a "$t")" = "$mode" ] || chmod "$mode" "$t" || exit 11
