# shellcheck disable=SC1007 # `name=` clears a variable
# What stands at a path
p=$1 follow=$2 want=$3 limit=$4 owner=$5 group=$6 mode=$7 deep=$8 most=$9 large=${10}
h= said=
say() { said="$said$*
"; }
b64() { base64 | tr -d '\n'; }
denied() { echo "denied $(printf '%s' "$1" | b64)"; exit 0; }
# Of what id says, such as uid=0(root): sets n to the number and m to the name.
part() {
  n=${i#*"$1="}
  n=${n%% *}
  case $n in
  *"("*")") m=${n#*"("} m=${m%")"} n=${n%%"("*} ;;
  *"("*) m=${i#*"$1="} m=${m#*"("} m=${m%%")"*} n=${n%%"("*} ;;
  *) m= ;;
  esac
}
i=${rappel_id:-$(id)}
part uid; u=$n un=$m
part gid; g=$n gn=$m
say "me $u:$g:$un:$gn"
look=
[ "$follow" = 1 ] && [ -L "$p" ] && [ -e "$p" ] && look=-L
[ -z "$look" ] || [ -z "$want" ] || p=$(readlink -f -- "$p") look=
known() {
  case ${rappel_files-} in *"
$p "*) ;; *) return 1 ;; esac
  s=${rappel_files#*"
$p "}
  s=${s%%"
"*}
}
if { [ -z "$look" ] && known; } || s=$(stat $look -c '%u:%g:%f/%i/%.9Y:%s:%U:%G' -- "$p" 2>&1); then
  say "at $s"
  if [ -z "$look" ] && [ -L "$p" ]; then
    say "target $(readlink -n -- "$p" | b64)"
  elif [ -f "$p" ] && [ -n "$want" ]; then
    size=${s#*:*:*:}
    if digest "$p" "${size%%:*}"; then say "sha256 $h"
    elif [ "$want" != readable ]; then denied "$p: Permission denied"; fi
    if [ "$h" != "$want" ] && [ "$(stat $look -c %s -- "$p")" -le "$limit" ]; then
      say "text $(b64 <"$p")"
    fi
  fi
else
  case $s in
  *'No such file or directory'* | *'Not a directory'*) say 'at none' ;;
  *) denied "$s" ;;
  esac
fi
ou= og= gg=
if [ -n "$owner" ] && [ -n "$group" ] && [ "$owner:$group" = "${s#*:*:*:*:}" ]; then
  # Whose it is already needs not be looked up.
  ou=${s%%:*} og=${s#*:}
  og=${og%%:*}
  gg=$og gn=$group
else
  case $owner in
  '') ;;
  "$un") ou=$u og=$g ;;
  *) if i=$(id -- "$owner" 2>/dev/null); then part gid; og=$n gn=$m; part uid; ou=$n
    else case $owner in *[!0-9]*) ;; *) ou=$owner og=$owner gn= ;; esac; fi ;;
  esac
  case $group in
  '') ;;
  "$gn") if [ -n "$og" ]; then gg=$og; else gg=$g; fi ;;
  *[!0-9]*) gg=$(getent group "$group"); gg=${gg#*:*:}; gg=${gg%%:*} ;;
  *) gg=$group ;;
  esac
fi
say "owner $ou:$og:$gn"
say "group $gg"
a=$p
while :; do
  a=${a%/*}
  [ -n "$a" ] || a=/
  if [ -e "$a" ] || [ -L "$a" ] || [ "$a" = / ]; then break; fi
done
# From here on without the links on the way.
r=${p#"${a%/}"}
cd -P -- "$a" 2>/dev/null && a=$PWD; cd /
r=${a%/}$r
[ -z "$look" ] || r=$(readlink -f -- "$p")
[ "$r" = "$1" ] || say "place $(printf '%s' "$r" | b64)"
[ ! -g "$a" ] || say "setgid $(stat -c %g:%G -- "$a")"
if [ -d "$a" ]; then k=folder; else k=other; fi
if [ ! -w "$a" ] || [ ! -x "$a" ]; then w=no
elif [ -k "$a" ] && [ ! -O "$a" ] && [ "$u" != 0 ]; then w=own
else w=yes; fi
case $a in
*[!A-Za-z0-9/._+-]*) say "above $k $w $(printf '%s' "$a" | b64)" ;;
*) say "above $k $w =$a" ;;
esac
if [ "$large" = 1 ] && [ "$h" != "$want" ]; then
  # Some of it is root's alone.
  case $u in 0) s=%f ;; *) s=%a ;; esac
  s=$(stat -f -c "$s %S" -- "$a") && say "free $((${s% *} * ${s#* }))"
fi
# Root may write to everything else, unless it is mounted read-only.
for f in "$p" "$a"; do
  if [ "$u" = 0 ] && [ -e "$f" ] && [ ! -w "$f" ]; then
    s=$(lsattr -d -- "$f" 2>/dev/null)
    case ${s%% *} in *i*) say "immutable $(printf '%s' "$f" | b64)"; break ;; esac
  fi
done
# Only of what is to be replaced or removed.
if [ -e "$p" ] && { [ "$deep$follow" = 10 ] || [ "$h" != "$want" ]; } && findmnt -nM "$r" >/dev/null 2>&1; then
  say mounted
fi
if [ "$deep$follow" = 10 ] && [ "$u" != 0 ] && [ -d "$p" ] && [ ! -L "$p" ]; then
  # Who may not empty a folder in it could only move it aside.
  say "within $(find "$p" -type d ! -empty ! \( -readable -writable -executable \) \
    -printf '%U:%G:%m:%p\0' -quit 2>/dev/null | b64)"
elif [ "$deep$follow" = 11 ] && [ -d "$p" ]; then
  set -- -name rappel -name none
  [ -n "$ou" ] && set -- "$@" -o ! -user "$ou"
  [ -n "$gg" ] && set -- "$@" -o ! -group "$gg"
  [ -n "$mode" ] && set -- "$@" -o ! -perm "$mode"
  say "within $({ find -H "$p" -mindepth 1 -ignore_readdir_race ! -type l \( "$@" \) \
    -printf '%U:%G:%m:%p\0' 2>/dev/null || printf '!\0'; } | head -c "$most" | b64)"
fi
printf '%s\n' "${said}end"
