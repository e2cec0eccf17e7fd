url=$1 wanted=$2 seconds=$3
shift 3
end=$(($(date +%s) + seconds)) tries=0
while :; do
  if answer=$(curl --silent --fail --max-time 2 "$@" "$url/version"); then
    case $answer in
      *"$wanted"*)
        if systemctl is-active --quiet etcd || systemctl is-active --quiet kubelet; then
          printf '%s\n' "$answer"
          exit 0
        fi ;;
    esac
  fi
  tries=$((tries + 1))
  if [ $((tries % 5)) = 0 ]; then
    systemctl is-failed --quiet etcd && exit 3
    [ "$(systemctl show --value -p NRestarts etcd)" -lt 2 ] || exit 3
  fi
  if [ "$(date +%s)" -ge "$end" ]; then
    echo "last answer: ${answer:-none}" >&2
    exit 4
  fi
  sleep 0.05
done
