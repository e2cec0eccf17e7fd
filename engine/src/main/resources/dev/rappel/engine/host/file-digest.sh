# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to

stamp() { TZ=UTC0 stat -L -c '%d/%i/%s/%y/%z' -- "$1"; }
note() {
  {
    # Others may have notes of their own beside these, which are for all to read.
    [ -d "${sums%/*}" ] || (umask 022 && mkdir -p "${sums%/*}")
    (umask 077 && mkdir -p -- "$sums${1%/*}" && printf '%s %s\n' "$3" "$2" >"$sums$1=")
  } 2>/dev/null || :
}
fresh() {
  case ${rappel_files-} in *"  $1
"*)
    h=${rappel_files%%"  $1
"*}
    h=${h##*"
"}
    return ;;
  esac
  { [ "$2" -gt 4194304 ] && h=$(openssl dgst -sha256 -r 2>/dev/null <"$1"); } || h=$(sha256sum 2>&1 <"$1") || return
  h=${h%% *}
}
digest() {
  [ "$2" -gt 4194304 ] || { fresh "$@"; return; }
  is=$(stamp "$1")
  { read -r h was <"$sums$1="; } 2>/dev/null && [ "$was" = "$is" ] && return
  fresh "$@" && note "$1" "$is" "$h"
}
placed() {
  is=$(stamp "$1") && [ "${is%/*}" = "${2%/*}" ] && note "$1" "$is" "$3"
}
