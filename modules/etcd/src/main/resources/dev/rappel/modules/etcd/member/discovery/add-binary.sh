# Installs a binary that the host did not have, with etcd's owner and mode. $1 its path, $2 the staged one, $3 etcd's path
# A version link that was just switched may lead to it already.
# include: ./binaries.sh
if [ -f "$1" ] && [ "$(sha256sum < "$1")" = "$(sha256sum < "$2")" ]; then exit 0; fi
new=$1.rappel-new
prepare_binary "$1" "$2" "$new" || exit
# Not take_attributes: etcd's capabilities are not meant for another program.
chown "$(stat -L -c %u:%g -- "$3")" -- "$new" && chmod "$(stat -L -c %a -- "$3")" -- "$new" || exit
if [ -e /sys/fs/selinux/enforce ]; then chcon --reference="$3" -- "$new" || exit; fi
replace_files "$new" "$1"
