# A member that a kubelet starts: find_pod tells its process, and this its manifest.
# Prints each argument as a line, and exits.
fail() {
  printf '%s\n' "$@"
  exit 1
}
# Prints the seconds since boot.
now() {
  read -r up _ < /proc/uptime
  echo "${up%.*}"
}
# Prints the image that a manifest names
image_of() { sed -n "s/^ *-* *image: *[\"']*\([^\"' ]*\).*/\1/p" "$1" | head -n 1; }
# A new manifest is written beside the folder, and moved there when the member may stop: the kubelet obeys at once. One
# that was begun on another manifest counts no more.
drafts=/var/lib/rappel/etcd/manifests
draft_of() {
  draft=$drafts/${1##*/}
  { read -r l < "$draft.of"; } 2>/dev/null && [ "$l" = "$(sha256sum < "$1")" ] && [ "$l" != "$(sha256sum 2>/dev/null < "$draft")" ]
}
# The unit that returns a parked manifest at the next boot, and the file that marks an unfinished stop
boot_unit=/etc/systemd/system/rappel-etcd-manifest.service
boot_link=/etc/systemd/system/multi-user.target.wants/${boot_unit##*/}
stopping=/run/rappel-etcd-stopping
# Names the process that the kubelet is replacing, so that it does not count as running during the seconds that takes.
replaced=/run/rappel-etcd-replaced
# Prints what that file holds for the current process, if manifest $1 replaces it.
replacement() { echo "$pid $(cut -d ' ' -f 22 "/proc/$pid/stat") $(sha256sum < "$1")"; } 2>/dev/null
# Sets manifest, and says in systemd's words how it runs
find_manifest() {
  locate_manifest
  [ -n "$manifest" ] || return 0
  find_pod
  if [ -z "$parked" ] && [ -f $replaced ] && [ "$(cat $replaced)" = "$(replacement "$manifest")" ]; then pid=; fi
  kubelet=$(systemctl is-active kubelet 2>/dev/null)
  # It starts whatever has ended, and all that is there when it starts itself.
  case $pid/$kubelet in /active | /activating) runs=activating/start ;; /*) runs=inactive/dead ;; *) runs=active/running ;; esac
  enabled=$(systemctl is-enabled kubelet 2>/dev/null)
  if [ -n "$parked" ]; then
    if [ -n "$pid" ] || [ -e "$stopping" ]; then runs=deactivating/stop; else runs=inactive/dead; fi
    [ -e "$boot_link" ] || enabled=disabled
  fi
  show="Id=${manifest##*/}
LoadState=loaded
ActiveState=${runs%/*}
SubState=${runs#*/}
MainPID=${pid:-0}
UnitFileState=$enabled
Kubelet=$kubelet
Manifest=$folder/${manifest##*/}
Parked=$parked
Owner=$(managed_by | head -n 1)
ApiServer=$(if [ ! -e "$folder/kube-apiserver.yaml" ]; then echo none; elif grep -qsx kube-apiserver /proc/[0-9]*/comm; then echo runs; else echo down; fi)
Rivals=${rivals# }"
}
# Sets since to when a file's text changed, and when anything of it did, in seconds since 1970. The stat of Ubuntu 25.10
# has fractions of them only in %y and %z. $1 what it says to '%Y %y %Z %z'
moments() {
  # shellcheck disable=SC2086 # many words
  set -- $1
  set -- "$1" "${3#*.}" "$5" "${7#*.}"
  since=$1.${2%"${2#???}"},$3.${4%"${4#???}"}
}
# Tells the manifest with which the member starts next
draft_text() {
  f=$manifest t=0,0
  if draft_of "$manifest"; then
    f=$draft
    # Another image alone is no other configuration.
    if [ "$(grep -v '^ *-* *image:' "$draft")" != "$(grep -v '^ *-* *image:' "$manifest")" ]; then
      moments "$(stat -c '%Y %y %Z %z' -- "$draft")"
      t=$since
    fi
  fi
  texts="$texts $f"
  say text "manifest $(stat -L -c %a,%U:%G -- "$manifest"),$t $(base64 -w0 < "$f") $draft"
}
