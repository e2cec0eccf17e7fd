# Describes each of the given paths: its link target, type, permissions and content.
for path; do
  [ ! -L "$path" ] || echo "link $(readlink -- "$path")"
  if [ -d "$path" ]; then
    echo directory
  elif [ -f "$path" ]; then
    echo "file $(stat -L -c '%a %u:%g' -- "$path") $(sha256sum <"$path")"
  elif [ -e "$path" ]; then
    echo other
  else
    echo absent
  fi
done
