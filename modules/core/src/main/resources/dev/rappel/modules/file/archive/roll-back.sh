# shellcheck shell=sh disable=SC2154
# Reverts an extraction into $1. $2 is the subject, $3 the archive on the host or empty, and $4 the number of replaced
# entries. Their names follow, and then those of the new entries, children before parents.
directory=$1 subject=$2 source=$3 replaced=$4
shift 4
search "$notes" || exit 0
if [ ! -f "$backup.original" ] || { [ "$replaced" -gt 0 ] && [ ! -f "$backup.tar" ]; }; then
  [ ! -f "$backup.written" ] || { echo "the backup of $directory is missing" >&2; exit 1; }
  # The extraction has not begun.
  discard
  exit
fi
[ "$replaced" = 0 ] || has_tar || { echo "the backup of $directory has changed" >&2; exit 1; }
cd -- "$directory" || { [ "$replaced" = 0 ] && discard; exit; }
if is_source_intact "$source"; then
  changed=$(changed_since "$backup.original" "$backup.written")
else
  changed=$(changed_since "$backup.original")
fi

is_directory() { [ -d "./$1" ] && [ ! -L "./$1" ]; }

is_changed() {
  [ -n "$changed" ] || return
  # sha256sum escapes these characters, so such a name cannot be looked up.
  case $1 in *\\* | *[[:cntrl:]]*) return 0 ;; esac
  case $changed$nl in *"  ./$1$nl"*) ;; *) false ;; esac
}

while [ "$replaced" -gt 0 ]; do
  if exists "./$1" && { is_changed "$1" || is_directory "$1"; }; then
    preserve "${directory%/}/$1" || exit
  fi
  replaced=$((replaced - 1))
  shift
done
if is_forced "$subject"; then
  for name do
    if exists "./$name" && is_changed "$name" && ! is_directory "$name"; then
      preserve "${directory%/}/$name" && rm -f -- "./$name" || exit
    fi
  done
fi
# rm -d removes only empty directories.
for name do if is_directory "$name" || ! is_changed "$name"; then printf './%s\0' "$name"; fi; done |
  xargs -0 -r rm -fd -- 2>/dev/null
[ ! -f "$backup.tar" ] || tar --xattrs --xattrs-include='*' --no-overwrite-dir -xpf "$backup.tar" || exit
flush_each <"$backup.names" || exit
[ ! -s "$backup.secrets" ] || report kept "$subject"
for name do
  if exists "./$name"; then
    report kept "$subject"
    break
  fi
done
discard
