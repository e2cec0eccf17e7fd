package dev.rappel.modules.etcd.job.users;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.rpc.EtcdClient;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.Poller;
import dev.rappel.modules.etcd.member.metrics.MemberMetrics;
import dev.rappel.modules.etcd.member.passwords.StoredAuth;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Reads a member's users once its database has every change that it has applied. */
final class CommittedAuth {
    /** etcd's default interval between two commits to its database. */
    private static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

    private CommittedAuth() {}

    static StoredAuth await(Etcd etcd, EtcdClient rpc, Duration timeout) throws Failure, InterruptedException {
        long applied = MemberMetrics.parse(rpc.metrics(), 0).authRevision();
        AtomicReference<StoredAuth> stored = new AtomicReference<>();
        Poller.until(
                etcd.host(),
                timeout,
                COMMIT_INTERVAL,
                "the users to be written",
                "the users cannot be compared",
                () -> {
                    StoredAuth found = StoredAuth.on(etcd);
                    stored.set(found);
                    return found.revision() >= applied
                            ? List.of()
                            : List.of(new ClusterProblem(
                                    etcd.host().name(),
                                    "its database lacks the latest change",
                                    "run again, or raise etcd_quorum_timeout"));
                });
        return Objects.requireNonNull(stored.get());
    }
}
