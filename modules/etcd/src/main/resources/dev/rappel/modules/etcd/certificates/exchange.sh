# Puts new files, which lie beside the old ones, in their places, all within a moment: etcd reads certificate and key
# anew for each connection. The old ones are kept
for f do
  cp -p -- "$f" "${f%/*}/.${f##*/}.rappel-before" || exit
done
for f do
  mv -f -- "${f%/*}/.${f##*/}.rappel-new" "$f" || exit
done
sync -f -- "$1" 2>/dev/null || sync
