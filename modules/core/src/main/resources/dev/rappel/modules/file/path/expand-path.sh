# shellcheck shell=sh
# Expands $NAME, ${NAME} and a leading ~ in each parameter, as Python does: unknown names stay as they are. Prints two
# NUL-terminated fields per path, in base64: the expanded text, and the absolute path without `..`.
# Names are prefixed so that none of the task's is overwritten.
# include: getent.sh
for rappel_rest; do
  rappel_path=
  while case $rappel_rest in *\$*) ;; *) false ;; esac do
    rappel_path=$rappel_path${rappel_rest%%\$*} rappel_rest=${rappel_rest#*\$}
    case $rappel_rest in
    \{*\}*) rappel_name=${rappel_rest%%\}*} && rappel_token="$rappel_name}" rappel_name=${rappel_name#?} ;;
    *) rappel_name=${rappel_rest%%[!A-Za-z0-9_]*} && rappel_token=$rappel_name ;;
    esac
    rappel_rest=${rappel_rest#"$rappel_token"}
    rappel_value=$(printenv -- "$rappel_name") || rappel_value=\$$rappel_token
    rappel_path=$rappel_path$rappel_value
  done
  rappel_path=$rappel_path$rappel_rest
  rappel_token=${rappel_path%%/*}
  case $rappel_token in
  \~) rappel_value=${HOME:-$(getent passwd "$(id -u)" | cut -d: -f6)} ;;
  \~*) rappel_value=$(getent passwd -- "${rappel_token#?}" | cut -d: -f6) ;;
  *) rappel_value= ;;
  esac
  [ -z "$rappel_value" ] || rappel_path=${rappel_value%/}${rappel_path#"$rappel_token"}
  printf '%s\0' "$rappel_path"
  # An unknown user's home stays relative, which the caller refuses.
  case $rappel_path in
  /* | \~* | \$* | '') ;;
  *) rappel_path=${rappel_directory:+$rappel_directory/}$rappel_path ;;
  esac
  case $rappel_path in
  /*/.. | /..) rappel_path=$(realpath -m -- "$rappel_path") ;;
  /*/../* | /../*) rappel_path=$(realpath -m -- "${rappel_path%/../*}/..")/${rappel_path##*/../} ;;
  esac
  printf '%s\0' "$rappel_path"
done | base64
