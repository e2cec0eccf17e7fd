# shellcheck shell=sh
# Prints the attributes of path $1. $2 is -L to follow links, $3 the checksum command, and $4 and $5 are 1 to print the
# MIME type and the file attributes.
if ! status=$(stat ${2:+"$2"} -c '%f %u %g %s %i %d %h %b %o %t %T %.9X %.9Y %.9Z
pw_name=%U
gr_name=%G' -- "$1" 2>&1); then
  case $status in *': No such file or directory'*) exit 0 ;; esac
  printf '%s\n' "$status" >&2
  exit 1
fi
printf 'status=%s\n' "$status"
[ ! -r "$1" ] || echo readable=1
[ ! -w "$1" ] || echo writeable=1
[ ! -x "$1" ] || echo executable=1
if [ -z "$2" ] && [ -L "$1" ]; then
  echo "lnk_source=$(readlink -nm -- "$1" | base64 -w0)"
  echo "lnk_target=$(readlink -n -- "$1" | base64 -w0)"
elif [ -n "$3" ] && [ -f "$1" ] && [ -r "$1" ]; then
  sum=$("$3" <"$1") || exit
  echo "checksum=${sum%% *}"
fi
if [ "$4" = 1 ] && mime=$(file -b --mime-type --mime-encoding -- "$1" 2>/dev/null); then printf 'mime=%s\n' "$mime"; fi
if [ "$5" = 1 ] && flags=$(lsattr -vd -- "$1" 2>/dev/null); then printf 'lsattr=%s\n' "${flags%% /*}"; fi
