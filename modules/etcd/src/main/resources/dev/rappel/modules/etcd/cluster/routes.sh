# Prints "ADDRESS ROUTE" for each address of a name, as this host sees it. $1 a name or an IP address
case $1 in
  *:*) printf '%s\n' "$1" ;;
  *[!0-9.]*) getent ahosts "$1" | cut -d ' ' -f 1 | uniq ;;
  *) printf '%s\n' "$1" ;;
esac | while read -r address; do
  printf '%s %s\n' "$address" "$(ip -o route get "$address" 2> /dev/null)"
done
