package dev.rappel.lab.cluster;

import dev.rappel.engine.module.ShellResource;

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
    static final String CLEAR = ShellResource.text(LabMemberScripts.class, "clear-member.sh");

    /** Completes the cleanup when etcd will not be reinstalled. */
    static final String FORGET = """
        userdel etcd 2>/dev/null
        systemctl daemon-reload
        """;

    /** Extracts binaries from standard input into the directory {@code $1}. */
    static final String UNPACK = "mkdir -p \"$1\" && exec tar -x -f - --no-same-owner -C \"$1\"";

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
    static final String AWAIT = ShellResource.text(LabMemberScripts.class, "await-member.sh");

    static final String JOURNAL = """
        journalctl --unit=etcd --lines=400 --no-pager --output=cat
        """;
}
