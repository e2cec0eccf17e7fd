# Puts new files, which lie beside the old ones, in their places, all within a moment: etcd reads certificate and key
# anew for each connection. The old ones are kept
# include: durable-copies.sh
# include: attributes.sh
for f do
  shift
  at=${f%/*}/.${f##*/}
  copy_file "$f" "$at.rappel-before" && take_attributes "$f" "$at.rappel-new" || exit
  set -- "$@" "$at.rappel-new" "$f"
done
replace_files "$@"
