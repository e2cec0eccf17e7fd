# shellcheck disable=SC2010,SC2059,SC3012
cd -- "$1" || exit 1
request=$(printf "$2")
for f in $(ls -r | grep '\.wal$'); do
  at=$(tr '\n\000' '\001\n' < "$f" | grep -aboE -e "$request" | tail -n 1)
  if [ -n "$at" ]; then
    tail -c "+$((${at%%:*} - 39))" "$f" | head -c 40 | od -An -v -tx1
    exit 0
  fi
  first=${f##*-}
  [ "${first%.wal}" \> "$3" ] || exit 0
done
