package dev.rappel.lab.cluster;

/**
 * Shell scripts that run on cluster hosts. The scripts avoid systemctl calls that reload all units, because such
 * reloads dominate the run time.
 */
final class LabMemberScripts {
    private LabMemberScripts() {}

    /**
     * Kills any running etcd and removes its data and the files of every configuration style. There
     * is no graceful shutdown, since the data is discarded. Fails if another process still holds an
     * etcd port. The unit stays loaded in systemd, so {@link #START} or {@link #FORGET} must
     * follow.
     */
    static final String CLEAR = """
        if pgrep -x etcd || systemctl cat etcd; then
          # Stopping first: Restart=always would bring a killed one back.
          systemctl stop --no-block etcd
          pkill -KILL -x etcd
          systemctl stop etcd
          systemctl reset-failed etcd
        fi >/dev/null 2>&1
        if [ -e /usr/local/sbin/container-host ]; then
          for engine in docker podman; do
            $engine ps --all --quiet | xargs -r $engine rm --force
            $engine images --quiet | sort -u | xargs -r $engine rmi --force
          done
        fi >/dev/null 2>&1
        if [ -e /etc/kubernetes/manifests ]; then
          # Nothing starts a container anew once the kubelet is away.
          systemctl disable --now kubelet containerd
          pkill -KILL -f '^/usr/bin/containerd-shim'
          pkill -KILL -x 'etcd|pause'
          while pgrep -x 'etcd|pause'; do sleep 0.1; done
          sed -n 's,^[^ ]* \\(/run/containerd/[^ ]*\\|/var/lib/kubelet/[^ ]*\\) .*,\\1,p' /proc/mounts | xargs -r umount -l
          rm -rf /etc/kubernetes /var/lib/kubelet /var/lib/containerd
        fi >/dev/null 2>&1
        for dir in /var/lib/etcd /var/lib/etcd-wal; do
          # A file system of its own may be mounted there: its contents go, it stays.
          [ ! -e $dir ] || find $dir -mindepth 1 -delete
          rmdir $dir 2>/dev/null
        done
        rm -rf /etc/etcd /etc/etcd.env /etc/default/etcd /opt/rappel-lab \\
          /etc/systemd/system/etcd.service /etc/systemd/system/etcd.service.d \\
          /etc/systemd/system/etcd2.service \\
          /etc/systemd/system/multi-user.target.wants/etcd.service \\
          /usr/lib/systemd/system/etcd.service
        for folder in /usr/bin /usr/local/bin; do
          rm -f $folder/etcd $folder/etcdctl $folder/etcdutl $folder/etcd.rappel-original
        done
        taken=$(ss -Hltnp 'sport = :2379 or sport = :2380')
        if [ -n "$taken" ]; then
          echo "$taken" >&2
          exit 1
        fi
        """;

    /** Completes the cleanup when etcd will not be reinstalled. */
    static final String FORGET = """
        userdel etcd 2>/dev/null
        systemctl daemon-reload
        """;

    /**
     * Extracts a member's files from standard input, which keeps private keys off the command line,
     * then enables and starts the unit. Does not wait, because a member only becomes ready once its
     * peers are up. Arguments: the etcd user, then its directories.
     */
    static final String START = """
        set -eu
        user=$1
        shift
        getent passwd "$user" >/dev/null || useradd --system --user-group --no-create-home \\
          --home-dir /var/lib/etcd --shell /usr/sbin/nologin "$user"
        install -d -m 0700 -o "$user" -g "$user" "$@"
        tar -x -p -f - -C /
        systemctl enable --quiet etcd
        systemctl start --no-block etcd
        """;

    /**
     * Waits until the unit is active and etcd responds, then prints the /version response. Exits
     * early with status 3 if the unit has failed or restarted twice. Arguments: the client URL, the
     * expected response substring, the timeout in seconds, then curl options.
     */
    static final String AWAIT = """
        url=$1 wanted=$2 seconds=$3
        shift 3
        end=$(($(date +%s) + seconds)) tries=0
        while :; do
          if answer=$(curl --silent --fail --max-time 2 "$@" "$url/version"); then
            case $answer in
              *"$wanted"*)
                if systemctl is-active --quiet etcd || systemctl is-active --quiet kubelet; then
                  printf '%s\\n' "$answer"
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
        """;

    static final String JOURNAL = """
        journalctl --unit=etcd --lines=400 --no-pager --output=cat
        """;
}
