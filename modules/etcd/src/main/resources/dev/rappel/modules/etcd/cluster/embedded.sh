# shellcheck shell=sh
# Prints the data directory of the etcd that runs inside process $1, if there is one.
embedded_data() {
  find "/proc/$1/fd" -lname '*/member/snap/db' -printf '%l\n' 2>/dev/null | sed -n '1s|/member/snap/db$||p'
}
