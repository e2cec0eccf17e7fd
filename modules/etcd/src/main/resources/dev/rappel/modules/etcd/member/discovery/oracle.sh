# Whether the new program takes these options; it reads them all before it prints its version.
# $1 the program, or the folder of the version, or the beginning of its name; then the flags
found=
if [ -f "$1" ]; then found=$1; else
  for f in "$1"*/etcd; do [ -x "$f" ] && found=$f; done
fi
if [ -z "$found" ]; then
  echo "no staged binary under $1*; the options were only checked against the built-in tables"
  exit 0
fi
shift
case $(uname -m) in x86_64) go=amd64 ;; aarch64) go=arm64 ;; *) go=$(uname -m) ;; esac
if ! out=$(cd / && env -i PATH=/usr/bin:/bin ETCD_UNSUPPORTED_ARCH="$go" "$found" "$@" --version 2>&1 < /dev/null); then
  # What is wrong comes first; how to use the program follows.
  printf '%s\n' "$out" | sed '/^Usage:/,$d' | grep -v '^ *-' | head -n 10
  exit 1
fi
