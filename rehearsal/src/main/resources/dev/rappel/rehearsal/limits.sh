# shellcheck shell=sh
# Prints the settings of the running unit $1 that the kernel does not enforce here.
set -u
unit=$1
setting() { systemctl show --value -p "$1" "$unit"; }
pid=$(setting MainPID) group=$(setting ControlGroup)

# Arguments: the setting, then its file with cgroup v2 and with cgroup v1.
expect_file() {
    value=$(setting "$1")
    case $value in '' | infinity | 0 | '[not set]') return ;; esac
    [ -e "/sys/fs/cgroup$group/$2" ] || [ -e "/sys/fs/cgroup/${3%/*}$group/${3#*/}" ] || echo "$1"
}
expect_file MemoryMax memory.max memory/memory.limit_in_bytes
expect_file MemoryLimit memory.max memory/memory.limit_in_bytes
expect_file MemoryHigh memory.high none/none
expect_file MemoryLow memory.low none/none
expect_file MemoryMin memory.min none/none
expect_file MemorySwapMax memory.swap.max none/none
expect_file CPUQuotaPerSecUSec cpu.max cpu/cpu.cfs_quota_us | sed 's/PerSecUSec//'
expect_file AllowedCPUs cpuset.cpus none/none

# These name production's block devices.
systemctl cat "$unit" | sed -n 's/^ *\(\(Block\)\{0,1\}IO\(Read\|Write\|Device\)[A-Za-z]*\) *=.*/\1/p' | sort -u

# A container can neither raise its hard limits nor lower its OOM score.
[ "$(setting OOMScoreAdjust)" -ge "$(cat "/proc/$pid/oom_score_adj")" ] || echo OOMScoreAdjust
if systemctl cat "$unit" | grep -q '^ *LimitNOFILE *='; then
    grep -q "^Max open files  *[0-9]*  *$(setting LimitNOFILE) " "/proc/$pid/limits" || echo LimitNOFILE
fi
