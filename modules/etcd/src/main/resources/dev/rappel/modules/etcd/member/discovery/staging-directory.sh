# shellcheck shell=sh
# Describes the staging directory $1, or its nearest parent that exists
# Output: directory PATH, free BYTES, and any of "problem noexec", "problem unwritable" and "problem shared".
need findmnt stat id
directory=$1
while [ ! -e "${directory:=/}" ] && [ ! -L "$directory" ]; do directory=${directory%/*}; done
echo "directory $directory"
if [ ! -d "$directory" ] || [ ! -w "$directory" ]; then echo problem unwritable && exit; fi
options=$(findmnt -n -o OPTIONS -T "$directory") && free=$(stat -f -c '%a %S' -- "$directory") &&
  access=$(stat -L -c '%u %A' -- "$directory") && user=$(id -u) || exit
# Of several mounts at one point, the last is visible.
case ,${options##*[[:space:]]}, in *,noexec,*) echo problem noexec ;; esac
case $access in "$user d"????-??-?) ;; *) echo problem shared ;; esac
echo "free $((${free% *} * ${free#* }))"
