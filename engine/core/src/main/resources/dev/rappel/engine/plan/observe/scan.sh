# shellcheck shell=sh
# Scans the processes for guarded services
# $1: words, one per line. Prints those that occur in a process's name or command line, and fails if it cannot tell.
# include: process-evidence.sh
! processes_are_hidden || exit 1
# The words are not among grep's arguments, where a scan that runs at the same time would find them.
# shellcheck disable=SC2062 # the patterns come from standard input; these are the files
grep -ahosF -f - /proc/[0-9]*/comm /proc/[0-9]*/cmdline <<X
$1
X
# grep also exits with 2 if a process has ended meanwhile.
[ $? -le 2 ]
