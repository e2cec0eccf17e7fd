# shellcheck shell=sh
# The functions of durable.sh, and those that copy a file with all its attributes.
# include: durable.sh

# Copies the file $1 to the temporary name $2, and leaves no partial copy.
stage_copy() { rm -f -- "$2" && { cp -aL -- "$1" "$2" || { rm -f -- "$2" && false; }; }; }

# Replaces $2 with a copy of the file $1.
copy_file() { stage_copy "$1" "$2.rappel-new" && replace_files "$2.rappel-new" "$2"; }

# Gives the file $1 the further name $2: a hard link if possible, or else a copy.
link_or_copy() { if ln -L -T -- "$1" "$2" 2>/dev/null; then flush "$2"; else copy_file "$1" "$2"; fi; }

# Moves the file $1 to $2. Between file systems, mv would delete it before the copy is on disk.
move_file() { link_or_copy "$1" "$2" && rm -f -- "$1" && flush "$1"; }
