# shellcheck shell=sh disable=SC2034,SC2154,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# The digests and versions of binaries. $digests has a line "FILE_ID SHA256 VERSION" for each that is already known.
staging=/var/lib/rappel/etcd
file_ids=''

# Identifies the files $@ with one process, ahead of their use.
identify_all() { file_ids=$file_ids$(stat -L -c "$machine_id:%d:%i:%s:%.9Y %n" -- "$@" 2>/dev/null)$nl; }

# Sets file_id to what distinguishes file $1 from all others, and from itself once it has changed.
identify() {
  case $file_ids in *" $1$nl"*) ;; *) identify_all "$1" ;; esac
  file_id=''
  with_lines "$file_ids" select_file_id "$1"
}

# These two loop, because cutting a line out of a long text takes a shell quadratic time.
select_file_id() {
  local line
  for line; do
    case $line in *" $1") file_id=${line%% *} && return ;; esac
  done
}

select_digest() {
  local line
  for line; do
    case $line in "$file_id "*) line=${line#* } && sha256=${line%% *} version=${line#* } && return ;; esac
  done
  return 1
}

# Sets sha256 and version if those of file $1 are known.
recall() { identify "$1" && [ -n "$file_id" ] && with_lines "$digests" select_digest; }

# Like recall, for a copy of a staged binary: comparing costs less than hashing.
recall_staged() {
  local staged file_id
  for staged in "$staging"/*/"${1##*/}"; do
    if [ -x "$1" ] && [ -f "$staged" ] && recall "$staged" && cmp -s -- "$1" "$staged" 2>/dev/null; then return 0; fi
  done
  return 1
}

# Prints the version of binary $2. $1 its name in a release
query_version() {
  local flag=version
  [ "$1" != etcd ] || flag=--version
  if [ -n "$container" ]; then
    # A container's binary is not trusted on the host, so it runs as nobody.
    timeout 10 chroot --userspec=65534:65534 --groups=65534 / env -i ETCD_UNSUPPORTED_ARCH="$go_arch" /proc/self/fd/3 "$flag" 3< "$2"
  else
    env -i PATH=/usr/bin:/bin ETCD_UNSUPPORTED_ARCH="$go_arch" "$2" "$flag"
  fi 2>/dev/null < /dev/null | sed -n '/^etcd[a-z]* [Vv]ersion:/{s/^[^:]*: *//p;q;}'
}

# Sets sha256 and version of binary $2. $1 its name in a release
# digest FILE_ID SHA256 VERSION   an entry for the BinaryVersionCache
inspect_binary() {
  if ! recall "$2"; then
    if ! recall_staged "$2"; then
      # OpenSSL uses the processor's SHA instructions.
      sha256=$(nice -n 10 openssl dgst -sha256 -r < "$2" || nice -n 10 sha256sum < "$2")
      sha256=${sha256%% *} version=$(query_version "$1" "$2")
    fi 2>/dev/null
    [ -n "$file_id" ] || return 0
    digests="$file_id $sha256 $version$nl$digests"
  fi
  fact digest "$file_id $sha256 $version"
}

# A script around etcd or etcdctl, or around a container with them, is no binary to replace.
is_binary() {
  local sha256 version
  [ -f "$1" ] || return 1
  recall "$1" || case $(head -c 4 2>/dev/null < "$1") in ?ELF) ;; *) return 1 ;; esac
}
