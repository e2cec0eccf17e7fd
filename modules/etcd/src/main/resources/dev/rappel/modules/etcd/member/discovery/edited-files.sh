# shellcheck shell=sh
# What follows the name of a binary that Rappel keeps from an earlier version.
kept_suffix='[0-9]\.[0-9]+\.[0-9]+(-[a-z]+\.?[0-9]*)?(\.link)?'
# Prints the files in the version directory $1 that the operator has added or changed since place.sh created it.
edited_files() {
  find "$1" ! -type d -cnewer "$1/.rappel-created" |
    grep -vE "/(\.rappel-(created|binaries)|\..*\.rappel-sha256|etcdutl|etcd(ctl|utl)?\.$kept_suffix)\$" |
    while IFS= read -r file; do
      case ${file##*/} in
      etcd | etcdctl) grep -qsxF -e "$(sha256sum < "$file")" "$1/.rappel-binaries" && continue ;;
      esac
      printf '%s\n' "$file"
    done
}
