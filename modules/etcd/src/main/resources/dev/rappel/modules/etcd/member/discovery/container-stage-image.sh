# shellcheck shell=sh
# Gets an image onto the host, and checks that its etcd runs there and has the expected version.
# $1 the engine, $2 the image, $3 its etcd version, $4 the path of etcd in it, $5 an archive with it, or empty to pull it
fail() {
  printf '%s\n' "$@"
  exit 1
}
has_image() { "$1" image inspect "$2" > /dev/null 2>&1; }
if [ -n "$5" ]; then
  output=$("$1" load -i "$5" 2>&1)
  loaded=$?
  rm -f -- "$5"
  [ "$loaded" = 0 ] || fail "cannot load the archive of $2: $(printf '%s\n' "$output" | tail -n 1)"
  has_image "$1" "$2" || fail "the archive does not contain $2"
elif ! has_image "$1" "$2" && ! output=$("$1" pull "$2" 2>&1 < /dev/null); then
  fail "cannot pull $2; pass it with -e etcd_image_archive=FILE, as written by docker save" "$(printf '%s\n' "$output" | tail -n 1)"
fi
case $(uname -m) in x86_64) arch=amd64 ;; aarch64) arch=arm64 ;; *) arch=$(uname -m) ;; esac
output=$("$1" run --rm --network none -e ETCD_UNSUPPORTED_ARCH="$arch" --entrypoint "$4" "$2" --version 2>&1 < /dev/null) ||
  fail "$4 of $2 does not run on this host: $(printf '%s\n' "$output" | head -n 1)"
version=$(printf '%s\n' "$output" | sed -n 's/^etcd Version: *//p')
[ "$version" = "$3" ] || fail "$2 contains etcd ${version:-of an unknown version}, not $3"
