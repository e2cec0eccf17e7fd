# shellcheck disable=SC1007 # `name=` clears a variable
said=$(systemctl status --no-pager -l -n 0 -- "$1" | sed -n 's/^[^A-Za-z]*\(.*\) was not met$/\1/p')
if [ -z "$said" ]; then
  timeout 10 journalctl --sync 2>/dev/null
  log=$(journalctl -q --no-pager -o cat --since "-$2s" UNIT="$1")
  case $log in
  *"/start failed with result 'dependency'"*)
    idle= failed=
    for d in $(systemctl show -p Requires,Requisite,BindsTo -- "$1" | cut -d = -f 2); do
      case $(systemctl is-active -- "$d") in active) ;; failed) failed="$failed $d" ;; *) idle="$idle $d" ;; esac
    done
    said="requires${failed:-$idle}" ;;
  *)
    said=$(printf '%s
' "$log" |
      sed -n 's/.* unmet condition check (\(.*\))\.$/\1/p; s/^Condition check resulted in .*/a condition/p') ;;
  esac
fi
printf '%s
' "$said" | tail -n 1
