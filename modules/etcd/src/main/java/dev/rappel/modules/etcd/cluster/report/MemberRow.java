package dev.rappel.modules.etcd.cluster.report;

import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.CertificateExpiryCheck;
import dev.rappel.modules.etcd.access.survey.MemberDisk;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import dev.rappel.modules.etcd.member.metrics.MemberMetrics;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * What is known about one member.
 *
 * @param name its host in the inventory, or its etcd name if it has no host in the play
 * @param id empty if no other member can tell which member belongs on the host
 * @param live what the member reported; empty if it did not answer
 * @param files what was found on its host; empty if the member is not running or has no host in the play
 */
record MemberRow(String name, OptionalLong id, State state, Optional<Live> live, Optional<HostFiles> files) {

    /** The condition of a member. The names are part of the module's result. */
    enum State {
        HEALTHY,
        /** It answers, but has no leader or serves no reads. */
        UNHEALTHY,
        /** Its unit or static pod has no process. */
        STOPPED,
        /** It could not be queried, and may or may not be running. */
        UNKNOWN;

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The figures of a member that answered.
     *
     * @param lag the entries that the leader had committed and the member had not applied; empty without a leader, and before etcd 3.4
     * @param usage empty if the quota is disabled or the metrics could not be read
     * @param fsyncMillis the 99th percentile of WAL fsync latency since the member started
     */
    record Live(
            MemberStatus status,
            OptionalLong lag,
            Optional<DatabaseUsage> usage,
            OptionalDouble fsyncMillis,
            boolean slowFsync) {

        /** @param metrics in the Prometheus text format; empty if they could not be read */
        static Live of(String name, MemberStatus status, String metrics, Optional<MemberStatus> leader) {
            MemberMetrics parsed = MemberMetrics.parse(metrics, 0);
            double fsync = parsed.fsync();
            return new Live(
                    status,
                    leader.filter(known -> known.cluster() == status.cluster() && status.raftApplied() > 0).stream()
                            .mapToLong(known -> Math.max(0, known.raftIndex() - status.raftApplied()))
                            .findFirst(),
                    DatabaseUsage.of(name, status, metrics),
                    fsync > 0 ? OptionalDouble.of(fsync) : OptionalDouble.empty(),
                    parsed.hasSlowFsync());
        }

        /** Returns the bytes in use, which etcd reports from 3.4 on. */
        Optional<Long> dbInUse() {
            return Optional.of(status.dbInUse()).filter(bytes -> bytes > 0);
        }

        String role() {
            if (status.learner()) {
                return "learner";
            }
            return status.isLeader() ? "leader" : "follower";
        }
    }

    /**
     * The findings about a running member's files.
     *
     * @param warnings about its restart, and about files that could not be checked
     */
    record HostFiles(
            CertificateExpiryCheck.Certificates certificates, List<MemberDisk> disks, List<StatusWarning> warnings) {
        HostFiles {
            disks = List.copyOf(disks);
            warnings = List.copyOf(warnings);
        }
    }

    Optional<Instant> certificateExpiry() {
        return files.flatMap(found -> found.certificates().nearestExpiry());
    }

    List<MemberDisk> disks() {
        return files.map(HostFiles::disks).orElse(List.of());
    }

    /** Returns this row for a host on which another server may be the member. */
    MemberRow unknown() {
        return new MemberRow(name, id, State.UNKNOWN, live, files);
    }
}
