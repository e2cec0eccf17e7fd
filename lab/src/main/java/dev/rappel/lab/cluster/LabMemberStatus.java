package dev.rappel.lab.cluster;

import dev.rappel.lab.release.EtcdVersion;
import java.util.Optional;

/**
 * A snapshot of one member's status.
 *
 * @param unit the output of {@code systemctl is-active}, or {@code unreachable} if the host did not
 *     respond
 * @param answer empty if etcd did not respond in time
 */
public record LabMemberStatus(LabMember member, String unit, Optional<Answer> answer) {
    /**
     * The status reported by etcd.
     *
     * @param id the member ID in hexadecimal, as in etcdctl's tables
     * @param clusterVersion such as {@code 3.7.0}; initially {@code not_decided}
     * @param storageVersion empty before 3.6, and until etcd has determined it
     * @param dbSize in bytes
     */
    public record Answer(
            EtcdVersion version,
            String clusterVersion,
            Optional<String> storageVersion,
            String id,
            boolean leader,
            boolean learner,
            long term,
            long raftIndex,
            long revision,
            long dbSize) {}

    public boolean isLeader() {
        return answer.filter(Answer::leader).isPresent();
    }
}
