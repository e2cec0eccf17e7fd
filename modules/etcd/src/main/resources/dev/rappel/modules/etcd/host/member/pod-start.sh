# Has the kubelet start a member with its new manifest, or anew where there is none, and waits until it serves.
# $1 the manifest's name, $2 seconds to serve
now() {
  read -r up _ < /proc/uptime
  echo "${up%.*}"
}
find_manifest
[ "${manifest##*/}" = "$1" ] || { echo "there is no $1 any more"; exit 1; }
systemctl -q is-active kubelet || { echo "kubelet does not run, and would not start the member"; exit 1; }
# Each start of a container has a log of its own: those that are not there yet. Their lines begin with a time (cri-api).
had=$(ls /var/log/pods/*/*/*.log 2>/dev/null)
logs() {
  for f in /var/log/pods/*etcd*/*/[0-9]*.log; do
    case $had in *"$f"*) ;; *) if [ -f "$f" ]; then echo "$f"; fi ;; esac
  done
}
old=$pid
if draft_of "$manifest"; then
  image=$(image_of "$draft")
  # The kubelet would stop the member first, and then find out.
  cri inspecti -q "$image" > /dev/null 2>&1 || { echo "the image $image is not on this host"; exit 1; }
  grep -qsxF -e "$(image_of "$manifest")" "$drafts/images" || image_of "$manifest" >> "$drafts/images"
  # It leaves names with a dot alone (pkg/kubelet/config/file_linux.go).
  new=${manifest%/*}/.$1.rappel-new
  cp -- "$draft" "$new" && chown --reference="$manifest" -- "$new" && chmod --reference="$manifest" -- "$new" || exit
  if command -v restorecon > /dev/null; then restorecon -- "$new"; fi
  sync -d -- "$new" 2>/dev/null || sync
  mv -f -T -- "$new" "$manifest" && rm -f -- "$draft" "$draft.of" || exit
elif [ -n "$old" ]; then kill "$old"
fi
# Prints a flag of the running member's. $1 its name
flag() { tr '\0' '\n' < "/proc/$pid/cmdline" | sed -n "s/^--*$1=//p" | tail -n 1; }
# Asks as a client does, with the member's own tool and certificate
serves() {
  url=$(flag listen-client-urls)
  set --
  case $url in https:*) set -- --cacert="$(flag trusted-ca-file)" --cert="$(flag cert-file)" --key="$(flag key-file)" ;; esac
  ETCDCTL_API=3 "/proc/$pid/root${exe%/*}/etcdctl" --endpoints="${url%%,*}" --command-timeout=3s "$@" endpoint health > /dev/null 2>&1
}
end=$(($(now) + $2)) why=
while [ -z "$why" ]; do
  sleep 0.2
  find_pod
  if [ -n "$pid" ] && [ "$pid" != "$old" ] && serves; then exit 0; fi
  # shellcheck disable=SC2046 # several files
  set -- $(logs)
  if [ $# -gt 1 ]; then why="it ended right after its start"
  elif [ "$(now)" -ge "$end" ]; then why="it did not serve in time; a member serves once a majority does"
  fi
done
printf 'why %s\n' "$why"
if [ $# -gt 0 ]; then sed 's/^[^ ]* std[a-z]* [FP] //' -- "$@" | tail -n 400
else journalctl -q -o cat --no-pager -n 200 -u kubelet 2>/dev/null | grep etcd | tail -n 20
fi
exit 3
