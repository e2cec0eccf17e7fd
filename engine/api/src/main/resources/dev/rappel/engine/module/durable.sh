# shellcheck shell=sh
# Functions that make a change of files survive a power cut. They flush single files and directories, never a file
# system, because a serving member's writes would wait for that.

# Without an option, the sync of uutils flushes the whole machine. With -d, that of GNU may skip the owner and the mode.
fsync() {
  [ -n "${fsync_kind-}" ] || fsync_kind=$(sync --version 2>/dev/null) || fsync_kind=other
  case $fsync_kind in *GNU*) sync -- "$@" ;; *) sync -d -- "$@" ;; esac
}

# Flushes those of the paths that are readable files.
flush_content() {
  for flushed do
    shift
    [ -L "$flushed" ] || [ ! -f "$flushed" ] || [ ! -r "$flushed" ] || set -- "$@" "$flushed"
  done
  [ $# = 0 ] || fsync "$@"
}

# Flushes each path and the directories that lead to it. That covers new content, a new name and a removal.
flush() {
  flush_content "$@" || return
  for flushed do
    shift
    case $flushed in /*) ;; *) flushed=$PWD/$flushed ;; esac
    [ ! -L "$flushed" ] || flushed=${flushed%/*}
    while [ -n "$flushed" ]; do
      [ ! -d "$flushed" ] || set -- "$@" "$flushed"
      flushed=${flushed%/*}
    done
  done
  # Some file systems cannot flush a directory, and a user may not open every one.
  fsync "$@" / 2>/dev/null || :
}

for_pairs() {
  pair_action=$1
  shift
  while [ $# -ge 2 ]; do
    "$pair_action" "$1" "$2" || return
    shift 2
  done
}

flush_new() { flush_content "$1"; }

rename_over() { mv -f -T -- "$1" "$2"; }

# Takes pairs of a new file and the path that it replaces. All are flushed first, so the renames follow each other closely.
replace_files() { for_pairs flush_new "$@" && for_pairs rename_over "$@" && flush "$@"; }
