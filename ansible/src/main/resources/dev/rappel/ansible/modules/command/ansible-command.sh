# Checks or runs a command in the environment that Ansible gives it
# shellcheck shell=sh
# $1 "check" prints why the command is not needed, if so; "run" runs it
# $2 the style: "command" and "shell" behave as Python modules do; "raw" and "script" use no Python
# $3 chdir, $4 creates, $5 removes, $6 standard input, $7 whether to expand the arguments
# Then the NAME=value pairs of the environment, "--", and the command. For "script", its file name and text come first.
# Names are prefixed so that no variable of the environment is overwritten.
rappel_mode=$1 rappel_style=$2 rappel_chdir=$3 rappel_creates=$4 rappel_removes=$5 rappel_input=$6 rappel_expands=$7
shift 7

# Reports that the command was not started. $1 "chdir", or the errno of exec
cannot_start() {
  echo "rappel: cannot start: $1" >&2
  exit 127
}

# Sets rappel_temporary to a directory that is removed on exit. /tmp comes last because it may forbid execution.
make_temporary() {
  [ -z "${rappel_temporary-}" ] || return 0
  rappel_temporary=$(command -p mktemp -d "$HOME/.rappel-tmp.XXXXXX" 2> /dev/null || command -p mktemp -d) || exit
  trap 'command -p rm -rf -- "$rappel_temporary"' EXIT
}

# Sets rappel_word to $1 with $NAME, ${NAME}, ~ and ~user expanded. Unknown names stay as they are.
expand() {
  rappel_word='' rappel_rest=$1
  while :; do
    case $rappel_rest in *'$'*) ;; *) break ;; esac
    rappel_word=$rappel_word${rappel_rest%%'$'*} rappel_rest=${rappel_rest#*'$'}
    case $rappel_rest in
    '{'*'}'*) rappel_name=${rappel_rest%%'}'*} rappel_written=$rappel_name'}' rappel_name=${rappel_name#?} ;;
    *) rappel_name=${rappel_rest%%[!A-Za-z0-9_]*} rappel_written=$rappel_name ;;
    esac
    rappel_rest=${rappel_rest#"$rappel_written"}
    if [ -n "$rappel_name" ] && rappel_value=$(command -p printenv -- "$rappel_name" && echo .); then
      rappel_word=$rappel_word${rappel_value%??}
    else
      rappel_word=$rappel_word\$$rappel_written
    fi
  done
  rappel_word=$rappel_word$rappel_rest
  rappel_name=${rappel_word%%/*}
  case $rappel_name in
  \~) rappel_value=$HOME ;;
  \~*[!0-9]*)
    rappel_value=$(command -p getent passwd -- "${rappel_name#?}") || return 0
    rappel_value=${rappel_value%:*} rappel_value=${rappel_value##*:}
    ;;
  *) return 0 ;;
  esac
  rappel_word=${rappel_value%/}${rappel_word#"$rappel_name"}
  rappel_word=${rappel_word:-/}
}

# Whether path $1 exists; sets rappel_word to it. Only a Python module expands it and treats it as a glob.
exists() {
  rappel_word=$1
  if [ "$rappel_style" = script ]; then
    [ -e "$1" ]
    return
  fi
  expand "$1"
  IFS=
  for rappel_match in $rappel_word; do
    if [ -e "$rappel_match" ] || [ -L "$rappel_match" ]; then return 0; fi
  done
  return 1
}

# Python replaces a locale that is not installed, and takes the C locale for UTF-8 (PEP 538).
use_python_locale() {
  if [ -n "$(command -p locale 2>&1 > /dev/null)" ] && command -pv locale > /dev/null; then
    export LANG=C.utf8 LC_ALL=C.utf8 LC_MESSAGES=C.utf8
  elif [ -z "${LC_ALL-}" ]; then
    case ${LC_CTYPE:-${LANG:-C}} in C | POSIX) export LC_CTYPE=C.UTF-8 ;; esac
  fi
}

# Fails as execvp does if it cannot execute program $1. A shell would run a file that has no #! line itself.
require_program() {
  rappel_errno=2
  case $1 in */*) rappel_rest=: ;; *) rappel_rest=$PATH: ;; esac
  while [ -n "$rappel_rest" ]; do
    rappel_file=${rappel_rest%%:*} rappel_rest=${rappel_rest#*:}
    rappel_file=${rappel_file:+$rappel_file/}$1
    if [ -f "$rappel_file" ] && [ -x "$rappel_file" ]; then
      [ -r "$rappel_file" ] || return 0
      case $(command -p od -An -N2 -tx1 -- "$rappel_file") in
      ' 23 21' | ' 7f 45') return 0 ;;
      esac
      command -p grep -Iq . -- "$rappel_file" || [ ! -s "$rappel_file" ] || return 0
      cannot_start 8
    fi
    [ ! -e "$rappel_file" ] || rappel_errno=13
  done
  cannot_start "$rappel_errno"
}

use_host_locale
PATH=${rappel_path:-$PATH}
umask "${rappel_umask:-022}"
# After sudo, the login user's directory may be closed to this user.
cd -- "${rappel_directory:-$HOME}" 2> /dev/null && [ -r . ] || { make_temporary && cd -- "$rappel_temporary"; } || exit
while [ "$1" != -- ]; do
  export "${1?}"
  shift
done
shift

# The script module checks its paths before it changes the directory.
if [ -n "$rappel_chdir" ] && [ "$rappel_style/$rappel_mode" != script/check ]; then
  expand "$rappel_chdir"
  if ! cd -P -- "$rappel_word" 2> /dev/null; then
    [ "$rappel_mode" = check ] || cannot_start chdir
    exit 0
  fi
fi
unset OLDPWD

if [ "$rappel_mode" = check ]; then
  if [ -n "$rappel_creates" ] && exists "$rappel_creates"; then printf 'creates=%s\n' "$rappel_word"; fi
  if [ -n "$rappel_removes" ] && ! exists "$rappel_removes"; then printf 'removes=%s\n' "$rappel_word"; fi
  exit 0
fi

case $rappel_style in
raw)
  # Without an executable, the text goes to the login shell, or to /bin/sh after sudo.
  if [ -z "$1" ]; then
    shift
    if [ -n "${SUDO_USER-}" ]; then set -- /bin/sh "$@"; else set -- "${SHELL:-/bin/sh}" "$@"; fi
  fi
  ;;
script)
  make_temporary
  rappel_file=$rappel_temporary/$1
  printf %s "$2" > "$rappel_file" && command -p chmod u+x -- "$rappel_file" || exit
  shift 2
  set -- "$@" "$rappel_file"
  ;;
*)
  use_python_locale
  if [ "$rappel_expands" = true ]; then
    for rappel_argument; do
      expand "$rappel_argument"
      shift
      set -- "$@" "$rappel_word"
    done
  fi
  [ "$1" = /bin/sh ] || require_program "$1"
  ;;
esac

# exec never runs a shell builtin, such as echo or kill. start-job.sh sets a time limit.
rappel_exec() {
  [ -z "${rappel_timeout-}" ] || set -- "$rappel_timeout" -s KILL "${rappel_limit?}" "$@"
  exec "$@"
}

if [ -n "$rappel_input" ]; then
  printf %s "$rappel_input" 2> /dev/null | rappel_exec "$@"
elif [ -n "${rappel_temporary-}" ]; then
  (rappel_exec "$@")
else
  rappel_exec "$@"
fi
