# shellcheck shell=sh
# Functions that make a change of files survive a power cut. They flush single files and directories, never a file
# system, because a serving member's writes would wait for that.

# Without an option, the sync of uutils flushes the whole machine. With -d, that of GNU may skip the owner and the mode.
fsync() {
  [ -n "${fsync_kind-}" ] || fsync_kind=$(sync --version 2>/dev/null) || fsync_kind=other
  case $fsync_kind in *GNU*) sync -- "$@" ;; *) sync -d -- "$@" ;; esac
}

flush_content() { [ -L "$1" ] || [ ! -f "$1" ] || [ ! -r "$1" ] || fsync "$1"; }

# Flushes each path and the directories that lead to it. That covers new content, a new name and a removal.
flush() {
  for flushed do
    shift
    flush_content "$flushed" || return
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

for_pairs() (
  action=$1
  shift
  while [ $# -ge 2 ]; do
    "$action" "$1" "$2" || exit
    shift 2
  done
)

rename_over() { mv -f -T -- "$1" "$2"; }

# Takes pairs of a new file and the path that it replaces. All are flushed first, so the renames follow each other closely.
replace_files() { for_pairs flush_content "$@" && for_pairs rename_over "$@" && flush "$@"; }
