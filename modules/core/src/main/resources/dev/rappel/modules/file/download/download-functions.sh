# shellcheck disable=SC2154 # variables are shared with the scripts that this one is joined to
get() {
  if [ "${url#file://}" != "$url" ]; then
    cat -- "${url#file://}"
  elif command -v curl >/dev/null; then
    printf '%s' "$curl" | curl -fsSLg -K -
  elif command -v wget >/dev/null; then
    printf '%s' "$wget" >"$1" &&
      printf '%s\n' "$url" | wget -nv --tries=1 --config="$1" -O - -i -
  else
    echo "neither curl nor wget is installed: install one of them, or send the file with 'copy'" >&2
    return 127
  fi
}
published() {
  tr -d '\r' | {
    alone=
    while read -r hash name || [ -n "$hash" ]; do
      line="$hash $name"
      case $line in *"("*")"*=*)
        tag=${line%%"("*}
        case $2/${tag% } in
        md5/MD5 | sha1/SHA1 | "$2/SHA${2#sha}" | "$2/SHA2-${2#sha}")
          hash=${line##*[= ]} name=${line#*"("} name=${name%")"*} ;;
        esac ;;
      esac
      name=${name#"*"}
      case $hash in '' | *[!0-9a-fA-F]*) continue ;; esac
      [ -n "$name" ] || alone=$hash
      [ "${name#./}" != "$1" ] || { alone=$hash; break; }
    done
    printf '%s\n' "$alone"
  } | tr A-F a-f
}
