# shellcheck shell=sh
# Controls a container that no unit runs. $1 the engine, $2 the container, $3 the action, $4 the seconds it has to stop
# include: ./close-clients.sh
[ "$3" = start ] || close_clients_after_stop
case $3 in
start) "$1" start "$2" ;;
restart | stop) "$1" "$3" -t "$4" "$2" ;;
disable) "$1" update --restart no "$2" && "$1" stop -t "$4" "$2" ;;
esac > /dev/null
