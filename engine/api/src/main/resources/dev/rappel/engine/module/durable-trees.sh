# shellcheck shell=sh disable=SC2016,SC2154
# The functions of durable.sh, and those that flush many entries with few processes.
# include: durable.sh

# Flushes the NUL-terminated paths on standard input and their directories. Concurrent flushes share journal commits.
# A symlink cannot be opened: a later change of its directory takes it into the same commit.
flush_each() {
  flush "$PWD"
  case $fsync_kind in *GNU*) set -- -- ;; *) set -- -d ;; esac
  sed -zn ':up;p;s,/[^/]*$,,;tup' | sort -zu | xargs -0 -r -n 500 -P 8 sh -c '
    touched=
    for entry do
      shift
      if [ -L "$entry" ] && [ "$touched" != "${entry%/*}/" ]; then
        touched=${entry%/*}/
        touch -c -a -- "$touched" 2>/dev/null
        set -- "$@" "$touched"
      fi
      if [ -d "$entry" ] || { [ -f "$entry" ] && [ ! -L "$entry" ]; }; then set -- "$@" "$entry"; fi
    done
    (
      for entry do shift; [ ! -f "$entry" ] || [ ! -r "$entry" ] || set -- "$@" "$entry"; done
      [ $# = 0 ] || sync "$0" "$@"
    ) || exit
    for entry do shift; [ ! -d "$entry" ] || set -- "$@" "$entry"; done
    [ $# = 0 ] || sync "$0" "$@" 2>/dev/null || :' "$1"
}

# Flushes the entry $1 and everything under it. Further parameters are tests of find that select among them.
flush_tree() { find -H "$@" -print0 2>/dev/null | flush_each; }

# Flushes the entry $1 and those under it, if their attributes have changed since the time $2, in seconds since the epoch.
# It is best effort: a service may delete its files meanwhile, and those of the kernel cannot be flushed.
flush_changed() { flush_tree "$1" -newerct "@$(($2 - 2))" 2>/dev/null || :; }
