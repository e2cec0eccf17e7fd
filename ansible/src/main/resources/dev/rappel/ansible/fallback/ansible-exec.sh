# Runs a command of Ansible's
# shellcheck shell=sh
# $1 the command line, $2 its standard input, then the NAME=value pairs of the environment.
# The input holds the module's arguments. It is piped by a builtin, so it is in no file and on no command line.
rappel_command=$1 rappel_input=$2
shift 2
use_host_locale
PATH=${rappel_path:-$PATH}
umask "${rappel_umask:-022}"
# After sudo, the login user's directory may be closed to this user.
{ cd -- "${rappel_directory:-$HOME}" 2> /dev/null && [ -r . ]; } || cd / || exit
for rappel_pair; do export "${rappel_pair?}"; done
printf %s "$rappel_input" 2> /dev/null | /bin/sh -c "$rappel_command"
