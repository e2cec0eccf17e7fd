# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
# shellcheck disable=SC2086 # lists are split into words
# shellcheck disable=SC2030,SC2031,SC3013
load || exit
recall
stamps
# Where links lead on the way to a file: who changes it there changes this one.
for f in $files; do
  at=$f
  while [ -L "$at" ] && [ -e "$at" ]; do
    to=$(readlink -- "$at")
    case $to in /*) at=$to ;; *) at=${at%/*}/$to ;; esac
    echo "way:$at=$f"
  done
  if cd -P -- "${at%/*}/" 2>/dev/null && [ "${PWD%/}/${at##*/}" != "$at" ]; then
    echo "way:${PWD%/}/${at##*/}=$f"
  fi
done
cd /
since=$main
# One that forks has no main process while it starts.
[ "${pid:-0}" != 0 ] || { since=$entered; [ "$state" != activating ] || since=$inactive_until; }
printf '%ssince=%s\nnow=%s\nup=%s\n%s\n' "$say" "${since:-0}" "$now" "$up" "$stamp"
[ -z "$reload" ] || echo "NeedDaemonReload=$reload"
# Nothing starts it again where its socket or timer is stopped as well.
case $state/$triggered in
inactive/?*) (IFS=' '; systemctl is-active --quiet -- $triggered) || echo TriggeredBy= ;;
esac
# What systemd has not read it does not know. Some units do not start with the host themselves: what
# Also= names does, or an init script's links say it.
case $reload,$enabled in
*,indirect)
  also=$(sed -n 's/^Also= *//p' "$fragment" | tr ' ' '\n')
  if [ -n "$also" ]; then
    case $nl$(systemctl is-enabled -- $also 2>/dev/null)$nl in
    *"${nl}disabled$nl"*) enabled=disabled ;;
    *) enabled=enabled ;;
    esac
  fi ;;
yes,* | *,generated)
  now=$(systemctl is-enabled -- "$u" 2>/dev/null)
  case $now in '' | not-found) enabled=${enabled:-$made} ;; *) enabled=$now ;; esac ;;
esac
echo "UnitFileState=$enabled"
case $state/$needed in active/?* | activating/?* | reloading/?*)
  dependents "$u" | while IFS=' ' read -r d way; do echo "with:$d=$way"; done ;;
esac
# Those that had failed before may be mended at any time, which is no trouble.
case ${pid:-0}/$needed in
0/?*) echo "fallen=$(failed_dependents | while IFS=' ' read -r d at; do
    [ "$at" -lt "${entered:-0}" ] || echo "$d"
  done | sort | paste -s -d ' ')" ;;
esac
# Seen at a good moment, a service that ends again and again looks like any other.
if [ "$restarts" -ge 2 ] && [ "$state" != inactive ] && [ "$state" != failed ] &&
   { ! age "${pid:-0}" || [ "$age" -lt 6000 ]; }; then
  echo "loops=$restarts"
  journalctl -q --no-pager -o cat -n 50 -u "$u" 2>/dev/null |
    sed -n 's/.*Main process exited, code=\([a-z]*\), status=\([0-9]*\).*/ended=\1 \2/p' | tail -n 1
fi
if [ -n "$bad" ]; then
  complaint | paste -s -d '|' | sed 's/^/bad=/'
fi
if [ -n "$noted" ]; then
  case $kept in
  "$noted$stamp--$nl"*) print=${noted##* } ;;
  *) print ;;
  esac
  printf 'note=%s\nprint=%s\n' "$noted" "$print"
else
  [ "${pid:-0}" = 0 ] || ! age "$pid" || echo "age=$age"
  IFS=$nl links=
  for f in $there; do follow "$f"; done
  [ -z "$links$folders" ] || TZ=UTC0 stat --printf 'own:%n=%z\n' -- $links $folders
fi
if [ "${pid:-0}" != 0 ]; then
  if [ -n "$real" ] && [ "/proc/$pid/exe" -ef "$real" ]; then echo exe=same
  elif exe=$(readlink "/proc/$pid/exe"); then
    disk=${exe% (deleted)}
    case ${disk##*/} in
    # An old file that is kept for a way back.
    .*.rappel-before*)
      d=${disk##*/} d=${d#.} disk=${disk%/*} disk=${disk#/var/lib/rappel/backup}
      case $disk in */.rappel-backup*) disk=${disk##*/.rappel-backup} disk=${disk#"${disk%%/*}"} ;; esac
      disk=$disk/${d%.rappel-before*} ;;
    esac
    if [ "$exe" = "$disk" ]; then echo exe=same
    elif [ "$(sha256sum < "/proc/$pid/exe")" = "$(sha256sum < "$disk")" ]; then echo exe=same
    else echo exe=other
    fi
  # Of one that has just ended root sees none either.
  elif [ "$(id -u)" != 0 ]; then echo exe=hidden
  fi
fi
case $u in *.socket)
  t=$(systemctl show -p Triggers -- "$u")
  IFS=' '
  for t in ${t#*=}; do
    ! systemctl is-active --quiet "$t" || echo "served=$t"
  done
  ;;
esac
shift
for n in "$@"; do
  f=/etc/systemd/system/$u.d/$n
  [ ! -f "$f" ] || echo "dropin:$n=$(base64 -w0 < "$f")"
  [ ! -f "$f" ] || echo "stamp:$n=$(stat -c %i/%.9Y -- "$f")"
done
