package dev.rappel.modules.etcd.users;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.Countdown;
import dev.rappel.modules.etcd.auth.StoredAuth;
import dev.rappel.modules.etcd.cluster.MemberAccessByHost;
import dev.rappel.modules.etcd.rpc.EtcdClient;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a member's users once its database has every change that it has applied. */
final class CommittedAuth {
    private static final Pattern APPLIED_REVISION = Pattern.compile("(?m)^etcd_debugging_auth_revision (\\S+)");

    /** etcd's default interval between two commits to its database. */
    private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

    private CommittedAuth() {}

    static StoredAuth await(HostAccess host, EtcdClient rpc, MemberAccessByHost connections, Duration timeout)
            throws Failure, InterruptedException {
        Matcher metric = APPLIED_REVISION.matcher(rpc.metrics());
        long applied = metric.find() ? (long) Double.parseDouble(metric.group(1)) : 0;
        Countdown countdown = new Countdown(host, timeout);
        while (true) {
            StoredAuth stored = StoredAuth.on(host, connections);
            if (stored.revision() >= applied) {
                return stored;
            } else if (countdown.isOver()) {
                throw Failure.of(Failure.Kind.FAILED, host.name() + " has not written the latest users to its database")
                        .help("run again, or raise etcd_quorum_timeout");
            }
            host.pause(COMMIT_INTERVAL);
        }
    }
}
