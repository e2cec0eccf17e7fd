# shellcheck shell=sh
# Reports the TCP sockets of a member, and those through which Rappel reaches it. $1 the member's process
#   listening LOCAL REMOTE  a listening socket of the member, with addresses as in /proc/net/tcp
#   own LOCAL REMOTE        a connection that comes through SSH, or from a Rappel on this host
#   nft VERSION, user ID
need grep ls id sed
echo "user $(id -u)"
if command -v nft >/dev/null; then echo "nft $(nft --version)"; fi

# sshd opens a forwarded connection itself. Where forwarding is off, Rappel's relay in bash does. Either may belong to
# another SSH connection than this script, if sshd limits the sessions of each.
directories=$({
  grep -lsE '^(sshd|dropbear)' /proc/[0-9]*/comm
  # shellcheck disable=SC2016 # the relay's own parameters
  grep -lsF 'exec 3<>/dev/tcp/$0/$1' /proc/[0-9]*/cmdline
} | sed 's/[a-z]*$/fd/')
# Without SSH, Rappel is an ancestor of this script.
process=$$
while [ "${process:-0}" -gt 1 ]; do
  directories="$directories /proc/$process/fd"
  process=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$process/status")
done

# Prints keyword $1 for each socket in state $2 that is open in one of the further directories.
sockets() {
  keyword=$1 state=$2
  shift 2
  files=$(ls -l "$@" 2>/dev/null)
  grep -hs "^ *[0-9]*: [^ ]* [^ ]* $state " /proc/net/tcp /proc/net/tcp6 | while read -r _ here there _ _ _ _ _ _ inode _; do
    case $files in *"socket:[$inode]"*) echo "$keyword $here $there" ;; esac
  done
}

sockets listening 0A "/proc/$1/fd"
# shellcheck disable=SC2086 # a list of paths without spaces
sockets own 01 $directories
