# shellcheck shell=sh
# Prints why an etcd binary does not run with these flags. etcd parses them all before it prints its version.
# $1 the binary, then the flags
need uname env
binary=$1
shift
if [ ! -f "$binary" ] || [ ! -x "$binary" ]; then
  echo "it is missing or not executable"
  exit 0
fi
arch=$(uname -m) || exit
case $arch in x86_64) arch=amd64 ;; aarch64) arch=arm64 ;; esac
output=$(cd / && env -i PATH=/usr/bin:/bin ETCD_UNSUPPORTED_ARCH="$arch" "$binary" "$@" --version 2>&1 </dev/null)
status=$?
case $status in
0) ;;
# SIGHUP, SIGINT, SIGKILL and SIGTERM come from outside, and say nothing about the binary.
129 | 130 | 137 | 143) exit "$status" ;;
*) printf '%s\n' "${output:-exit status $status}" ;;
esac
