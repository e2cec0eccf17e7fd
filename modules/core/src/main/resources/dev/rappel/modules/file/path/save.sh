# shellcheck shell=sh disable=SC2154,SC3013
# Whether the operator wants the subject $1 saved and reverted, whatever its state.
is_forced() { case $nl${rappel_overwrite-}$nl in *"$nl${1%/}$nl"*) ;; *) false ;; esac; }

# Preserves the entry $1 where no pruning reaches it, and reports the new path. A file also stays in place, so that it
# can be replaced atomically.
preserve() (
  locate "$1"
  create_root "/saved/$change$at"
  if [ -n "$root" ]; then saved=$root/saved/$change$at/${1##*/}; else saved=$at/${prefix%before-}saved-$change~; fi
  while exists "$saved" && { [ -L "$1" ] || [ ! "$1" -ef "$saved" ]; }; do saved=$saved~; done
  exists "$saved" || { [ -f "$1" ] && [ ! -L "$1" ] && ln -- "$1" "$saved" 2>/dev/null; } ||
    replace_files "$1" "$saved" || exit
  flush "$saved" || exit
  report saved "$saved"
)
