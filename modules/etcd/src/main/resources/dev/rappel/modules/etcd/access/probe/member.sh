# shellcheck shell=sh disable=SC2034,SC2154,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Reports all that a Member consists of. $1 the unit, $2 the known digests
# include: ./containers.sh
# include: ./pod-images.sh
# include: ./deployment.sh
# include: ./process-facts.sh
# include: ./digests.sh
# include: ./file-facts.sh
# include: ./binary-facts.sh
# include: ./container-facts.sh
# include: ./pod-facts.sh
# include: ./storage-facts.sh

# node NAME, arch NAME, machine ID
report_host() {
  local node arch
  read -r node 2>/dev/null < /proc/sys/kernel/hostname || node=$(uname -n) || exit
  # Since Linux 6.1
  read -r arch 2>/dev/null < /proc/sys/kernel/arch || arch=$(uname -m) || exit
  machine_id=''
  read -r machine_id 2>/dev/null < /etc/machine-id
  case $arch in x86_64) go_arch=amd64 ;; aarch64) go_arch=arm64 ;; *) go_arch=$arch ;; esac
  fact node "$node"
  fact arch "$arch"
  fact machine "$machine_id"
}

# exe_sha SHA256, exe_version VERSION   of the running binary, even if its file has been replaced
report_running_binary() {
  local directory="${exe%/*}"
  identify_all "/proc/$pid/exe" "$directory"/etcd* "$staging"/*/etcd* "/etc/systemd/system/$unit_id.d" /etc/systemd/system
  inspect_binary etcd "/proc/$pid/exe"
  fact exe_sha "$sha256"
  fact exe_version "$version"
}

need uname env sed head stat nice sha256sum id date systemctl sort cut readlink base64 grep cat tr df timeout
digests=$2
report_user
report_host

# A unit whose file has been deleted is not found, but may still have its process.
locate_unit "$1" || locate_pod || { ! find_distribution && locate_container; } || find_unit_process
case $kind/$pid in unit/) find_stopped_container ;; pod/?*) ignore_replaced_process ;; esac
[ -z "$container" ] || need find chroot
report_deployment

if [ -n "$pid" ]; then
  report_process
  report_running_binary
fi
case $kind/$pid/$load_state/$active_state in
unit//not-found/* | unit//*/active) report_other_instances ;;
*) report_other_servers ;;
esac
report_clock

if [ "$kind" = unit ]; then
  report_unit_files
  [ -z "$pid" ] || report_drop_in_changes
fi
if [ "$kind" = pod ]; then
  report_manifest
  report_pod_images
elif [ -n "$container" ]; then
  report_container
else
  if find_installed_etcd; then report_installed; fi
  report_staged
fi
report_option_files
report_file_times
report_translations

with_lines "$data_paths" report_data
with_lines "$measured_directories" report_space
[ -z "$pid" ] || report_access "$pid"
exit 0
