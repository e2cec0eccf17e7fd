# shellcheck disable=SC2015
i=0
while :; do
  if s=$(stat -L -c %F -- "$1" 2>&1); then
    if [ "$2" = no ]; then s=there
    elif [ ! -r "$1" ]; then s=closed
    elif [ -d "$1" ]; then s=folder
    else s=$("$5" -c "$6" -- "$1" | sha256sum); s=${s%% *}
    fi
  else
    case $s in
    *"Permission denied") s=hidden ;;
    *"No such file or directory" | *"Not a directory") s=none ;;
    *) echo "$s" >&2; exit 1 ;;
    esac
  fi
  i=$((i + 1))
  [ "$s" = "$3" ] && [ "$i" -lt "$4" ] || break
  sleep 0.05
done
echo "stamp=$s"
if [ "${#s}" = 64 ]; then echo "text=$("$5" -c "$6" -- "$1" | base64 -w0)"; fi
