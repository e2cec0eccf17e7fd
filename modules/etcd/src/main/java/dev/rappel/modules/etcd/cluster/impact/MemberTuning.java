package dev.rappel.modules.etcd.cluster.impact;

import dev.rappel.engine.text.Failure;
import dev.rappel.modules.CommaSeparated;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberConnector;
import dev.rappel.modules.etcd.format.config.EtcdOptions;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The options of a running member that decide how long its clients wait.
 *
 * @param snapshotCount it writes a raft snapshot once it has applied more entries than this since the last one
 * @param catchUpEntries how many entries it keeps for a follower that is behind
 * @param checksPeersAtStart whether it has its peers hash their data when it starts
 * @param maxWals how many WAL segments it keeps; 0 for all
 */
public record MemberTuning(
        Duration electionTimeout, long snapshotCount, long catchUpEntries, boolean checksPeersAtStart, long maxWals) {
    /** Those of 3.6 and later. Older versions have another snapshot count, but never scan their WAL while they serve. */
    static final MemberTuning DEFAULTS = new MemberTuning(Duration.ofSeconds(1), 10_000, 5_000, false, 5);

    static MemberTuning of(Map<String, String> options) {
        boolean gated = CommaSeparated.split(List.of(options.getOrDefault("feature-gates", ""))).stream()
                .map(gate -> gate.split("=", 2))
                .anyMatch(gate -> gate.length == 2
                        && gate[0].strip().equals("InitialCorruptCheck")
                        && EtcdOptions.isOn(gate[1].strip()));
        return new MemberTuning(
                positive(options, "election-timeout").map(Duration::ofMillis).orElse(DEFAULTS.electionTimeout),
                positive(options, "snapshot-count").orElse(DEFAULTS.snapshotCount),
                positive(options, "snapshot-catchup-entries")
                        .or(() -> positive(options, "experimental-snapshot-catchup-entries"))
                        .orElse(DEFAULTS.catchUpEntries),
                gated || EtcdOptions.isOn(options.getOrDefault("experimental-initial-corrupt-check", "false")),
                "0".equals(options.get("max-wals"))
                        ? 0
                        : positive(options, "max-wals").orElse(DEFAULTS.maxWals));
    }

    /** Reads the options of the member on a host. */
    public static MemberTuning read(Etcd etcd, MemberStatus status) throws Failure, InterruptedException {
        Map<String, String> options = new HashMap<>(MemberConnector.runningOptions(etcd));
        if (MinorVersion.parse(status.version())
                .filter(EtcdVersions.EXPERIMENTAL_OPTIONS::includes)
                .isEmpty()) {
            options.keySet().removeIf(name -> name.startsWith("experimental-"));
        }
        return of(options);
    }

    /** etcd takes a count of zero for its default. */
    private static Optional<Long> positive(Map<String, String> options, String name) {
        return Optional.ofNullable(options.get(name))
                .filter(value -> value.matches("[0-9]{1,15}"))
                .map(Long::parseLong)
                .filter(value -> value > 0);
    }
}
