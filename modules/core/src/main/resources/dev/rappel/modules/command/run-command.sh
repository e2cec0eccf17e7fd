# shellcheck disable=SC2088
case $1 in
'') ;;
'~/'*) cd -- "$HOME/${1#??}" || exit 126 ;;
*) cd -- "$1" || exit 126 ;;
esac
use_host_locale
if [ "$2" = 1 ]; then
  input=$3
  shift 3
  end='
'
  case $input in '' | *"$end") end= ;; esac
  printf '%s' "$input$end" | "$@"
else
  shift 3
  exec "$@" < /dev/null
fi
