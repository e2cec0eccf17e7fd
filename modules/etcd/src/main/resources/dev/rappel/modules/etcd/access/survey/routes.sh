# Prints "ADDRESS ROUTE" for each address of a name, as this host sees it. $1 a name or an IP address
addresses=$1 previous=
case $1 in
  *:*) ;;
  *[!0-9.]*) addresses=$(resolve_name "$1") || exit ;;
esac
while read -r address _; do
  [ "$address" != "$previous" ] || continue
  previous=$address
  # ip exits with 1 or 2 if there is no route.
  route=$(ip -o route get "$address" 2> /dev/null) || [ $? -le 2 ] || {
    addresses=$(proc_addresses) || exit
    for own in $addresses; do
      case $address in "$own" | 127.*) route="local $address src $address" ;; esac
    done
  }
  printf '%s %s\n' "$address" "$route"
done <<X
$addresses
X
