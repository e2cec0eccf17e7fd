package dev.rappel.rehearsal;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives a learner's endpoint status from its metrics. A learner rejects the Authenticate RPC, so etcdctl cannot
 * query it with a password. The metrics do not include the raft term.
 */
final class LearnerStatus {
    private static final Pattern ID = Pattern.compile("etcd_server_id\\{server_id=\"([0-9a-f]+)\"} 1");

    private LearnerStatus() {}

    /** Returns JSON in the format of {@code etcdctl endpoint status}. */
    static String json(List<String> metrics) {
        return metrics.stream()
                .map(ID::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .map(id -> """
                    [{"Status": {"header": {"member_id": %s, "revision": %d},
                      "isLearner": %b, "raftIndex": %d, "dbSize": %d}}]""".formatted(
                                Long.toUnsignedString(Long.parseUnsignedLong(id.group(1), 16)),
                                value(metrics, "etcd_debugging_mvcc_current_revision"),
                                value(metrics, "etcd_server_is_learner") == 1,
                                value(metrics, "etcd_server_proposals_committed_total"),
                                value(metrics, "etcd_mvcc_db_total_size_in_bytes")))
                .orElse("[]");
    }

    private static long value(List<String> metrics, String name) {
        return metrics.stream()
                .filter(line -> line.startsWith(name + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(name.length() + 1)))
                .findFirst()
                .orElse(0);
    }
}
