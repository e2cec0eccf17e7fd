# shellcheck shell=sh
# Reports whether the new directory $1 still exists. Later changes may have filled it, so its contents are not judged.
# The other parameters are the parents that were created for it.
subject=$1
if [ -e "$1" ] || [ -L "$1" ]; then report applied "$1"; else report reverted "$1"; fi
shift
for parent do forecast removes_if_empty "$subject" "$parent"; done
