# shellcheck shell=sh
# Prints two lines for each link that resolves now, but would not after some changes: the link, and the changed path that
# breaks it. The first character of each parameter says what its path is:
#   -  removed                          +  restored, with unknown contents
#   ~  emptied: no link may end there   =  a link, whose new target is the next parameter
#   d  a directory of links to check    l  a path to check if it is a link
nl='
'
removed=$nl emptied=$nl restored=$nl retargeted=$nl

# Sets blame to the changed path that keeps the link $1 with the target $2 from resolving, or to nothing.
resolve() {
  at=${1%/*} rest=${1##*/} blame='' changed='' unknown='' hops=0
  while [ -n "$rest" ]; do
    name=${rest%%/*}
    case $rest in */*) rest=${rest#*/} ;; *) rest= ;; esac
    case $name in
    '' | .) continue ;;
    ..) at=${at%/*} && continue ;;
    esac
    path=$at/$name target=
    case $removed in *"$nl$path$nl"*) blame=$path && return ;; esac
    case $restored in *"$nl$path$nl"*) unknown=$path ;; esac
    case $path/ in "$unknown"/*) ;; *) unknown= ;; esac
    case $retargeted in
    *"$nl=$path$nl>"*) target=${retargeted#*"$nl=$path$nl>"} target=${target%%"$nl"*} changed=$path ;;
    *)
      if [ -n "$unknown" ]; then
        :
      elif [ "$path" = "$1" ]; then
        target=$2
      elif [ -L "$path" ]; then
        target=$(readlink -- "$path")
      elif [ ! -e "$path" ]; then
        blame=$changed && return
      fi
      ;;
    esac
    if [ -z "$target" ]; then
      at=$path
    elif [ $((hops += 1)) -gt 40 ]; then
      blame=$changed && return
    else
      case $target in /*) at= ;; esac
      rest=$target/$rest
    fi
  done
  case $emptied in *"$nl$at$nl"*) blame=$at ;; esac
}

# Takes the arguments of find that select the links.
check() {
  find "$@" -type l ! -path "*$nl*" ! -lname "*$nl*" -printf '%p\n%l\n' 2>/dev/null |
    while IFS= read -r link && IFS= read -r text; do
      [ -e "$link" ] || continue
      resolve "$link" "$text"
      [ -z "$blame" ] || printf '%s\n%s\n' "$link" "$blame"
    done
}

while [ $# -gt 0 ]; do
  case $1 in
  -*) removed=$removed${1#?}$nl ;;
  '~'*) emptied=$emptied${1#?}$nl ;;
  +*) restored=$restored${1#?}$nl ;;
  =*) retargeted="$retargeted$1$nl>$2$nl" && shift ;;
  d*) check "${1#?}" -mindepth 1 -maxdepth 1 ;;
  l*) [ ! -L "${1#?}" ] || check "${1#?}" -maxdepth 0 ;;
  esac
  shift
done
exit 0
