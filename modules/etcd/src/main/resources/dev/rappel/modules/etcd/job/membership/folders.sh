# Makes folders, the outer ones first. $@ of each its mode, owner and path
# include: durable.sh
while [ $# -gt 2 ]; do
  if [ ! -d "$3" ]; then
    mkdir -- "$3" && chown -- "$2" "$3" && chmod -- "$1" "$3" || exit
    if command -v restorecon > /dev/null 2>&1; then restorecon -- "$3"; fi
    flush "$3"
  fi
  shift 3
done
