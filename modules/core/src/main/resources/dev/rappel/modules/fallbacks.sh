# shellcheck shell=sh
# Substitutes for programs that hosts need not have. need.sh is loaded before it.

if command -v getent >/dev/null; then
  # Prints a line for each address of host name $1, with the address first. A name that does not resolve has none.
  # $2 an optional timeout in seconds
  resolve_name() {
    ${2:+timeout "$2"} getent ahosts "$1" || case $? in 2 | 124) ;; *) return 1 ;; esac
  }
else
  resolve_name() {
    sed 's/#.*//; s/[[:space:]]/ /g; s/$/ /' /etc/hosts | grep -iF " $1 " && return
    echo "getent is not installed, and $1 is not in /etc/hosts" >&2
    return 127
  }
fi
# include: getent.sh

# Supports only "--reuid=UID --regid=GID --groups=LIST COMMAND…".
command -v setpriv >/dev/null || setpriv() (
  account=${1#*=}:${2#*=} groups=$3
  shift 3
  exec chroot --userspec="$account" "$groups" / "$@"
)

# Sets ip_text to the form of RFC 5952 of IPv6 address $1.
canonical_ipv6() {
  ip_rest=$1 ip_text=:
  case $1 in *::*)
    ip_head=${1%::*} ip_tail=${1#*::}
    while ip_rest=${ip_head:-0}:${ip_tail:-0}; do
      case $ip_rest in *:*:*:*:*:*:*:*) break ;; *) ip_head=${ip_head:-0}:0 ;; esac
    done
    ;;
  esac
  ip_rest=$ip_rest:
  while [ -n "$ip_rest" ]; do
    case $ip_rest in 0[!:]*) ip_rest=${ip_rest#0} ;; *) ip_text=$ip_text${ip_rest%%:*}: ip_rest=${ip_rest#*:} ;; esac
  done
  ip_zeros=:0:0:0:0:0:0:0:0:
  while [ "$ip_zeros" != :0: ]; do
    case $ip_text in *"$ip_zeros"*) ip_text=${ip_text%%"$ip_zeros"*}::${ip_text#*"$ip_zeros"} && break ;; esac
    ip_zeros=${ip_zeros#:0}
  done
  case $ip_text in ::*) ;; *) ip_text=${ip_text#:} ;; esac
  case $ip_text in *::) ;; *) ip_text=${ip_text%:} ;; esac
}

# Prints the host's IP addresses without ip(8). An address may repeat.
proc_addresses() (
  need sed
  sed -n '/|--/h; /\/32 host LOCAL/{x;s/.* //p;}' /proc/net/fib_trie || exit
  [ -e /proc/net/if_inet6 ] || exit 0
  addresses=$(sed 's/ .*//; s/..../&:/g; s/:$//' /proc/net/if_inet6) || exit
  for address in $addresses; do canonical_ipv6 "$address" && echo "$ip_text"; done
)

# Prints each IP address of the host after the keyword $1.
own_addresses() {
  ip_lines=$(ip -o address 2>/dev/null) || ip_lines=$(proc_addresses) || exit
  while read -r ip_first _ _ ip_text _; do
    ip_text=${ip_text:-$ip_first}
    echo "$1 ${ip_text%/*}"
  done <<X
$ip_lines
X
}

# Prints the TCP sockets in state $1 (01 established, 0A listening) like `ss -Htnp state STATE`. /proc does not show
# IPV6_V6ONLY, so a listener on [::] counts as dual-stack, which is the default.
proc_sockets() (
  need sed find sort uname
  set +f
  state=$1 byte='\([0-9a-f][0-9a-f]\)' order='\4\3\2\1'
  case $(uname -m) in s390x | ppc64) order='&' ;; esac
  set -- /proc/net/tcp
  [ ! -e /proc/net/tcp6 ] || set -- "$1" /proc/net/tcp6
  sockets=$(sed -n "s/^ *[0-9]*: \([^ ]* [^ ]*\) $state\(  *[^ ]*\)\{5\}  *\([0-9]*\) .*/\3 socket \1/; T
    h; s/.* socket //; y/ABCDEF/abcdef/; s/$byte$byte$byte$byte/$order/g; s/$byte$byte/&:/g; s/::\(....\):/ \1/g
    x; s/socket .*/socket/; G; s/\n/ /p" "$@") || exit
  # find exits with 1 if a process ends meanwhile, or is another user's.
  owners=$(find /proc/[0-9]*/fd -lname 'socket:*' -printf '%l owner %h\n' 2>/dev/null) || [ $? = 1 ] || exit
  owners=$(printf '%s\n' "$owners" | sed 's/^socket:.\([0-9]*\)./\1/') || exit
  sockets=$(printf '%s\n' "$owners" "$sockets" | sort) || exit
  endpoint() {
    set -- "${1#0000:0000:0000:0000:0000:ffff:}" "$2"
    case $1 in
    ????:????) printf '%d.%d.%d.%d' $((0x${1%:*} >> 8)) $((0x${1%:*} & 255)) $((0x${1#*:} >> 8)) $((0x${1#*:} & 255)) ;;
    *[!0:]*) canonical_ipv6 "$1" && printf '[%s]' "$ip_text" ;;
    *) printf '*' ;;
    esac
    printf ':%d ' "0x$2"
  }
  printf '%s\n' "$sockets" | while read -r inode kind first port peer peer_port; do
    [ "$inode" = "${previous-}" ] || users=
    previous=$inode
    case $kind in
    owner)
      first=${first%/fd}
      if read -r name 2>/dev/null <"$first/comm"; then users="$users(\"$name\",pid=${first##*/},)"; fi
      ;;
    socket) printf '0 0 ' && endpoint "$first" "$port" && endpoint "$peer" "$peer_port" && printf '%s\n' "$users" ;;
    esac
  done
)
