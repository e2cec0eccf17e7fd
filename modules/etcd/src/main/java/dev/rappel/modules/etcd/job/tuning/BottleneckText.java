package dev.rappel.modules.etcd.job.tuning;

import dev.rappel.modules.etcd.job.tuning.MeasureModule.Measured;
import dev.rappel.modules.etcd.member.metrics.MemberMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes a cluster's bottleneck: the network, a disk or an overloaded machine. */
final class BottleneckText {
    /** The round-trip time, in milliseconds, above which etcd's documentation considers a network slow. */
    static final double SLOW_NETWORK = 50;

    /** The highest acceptable bucket of commit latency, in milliseconds: etcd's limit of 25, rounded up to a power of two. */
    private static final double FAST_COMMIT = 32;

    private BottleneckText() {}

    /** Returns one line per bottleneck, followed by a line that says whether longer Raft timers would help. */
    static String of(MeasureModule.State state) {
        List<String> disks = new ArrayList<>();
        List<String> busy = new ArrayList<>();
        for (Measured member : state.members()) {
            MemberMetrics metrics = member.metrics();
            if (metrics.fsync() > MemberMetrics.FAST_FSYNC) {
                disks.add(disk(member, "log", metrics.fsync()));
            } else if (metrics.commit() > FAST_COMMIT) {
                disks.add(disk(member, "database", metrics.commit()));
            } else if (metrics.lateHeartbeats() > 0) {
                busy.add("%s is overloaded: %d late heartbeats per hour"
                        .formatted(member.host(), metrics.lateHeartbeats()));
            }
        }
        double roundTrip = state.roundTrip();
        double answer = state.slowest(MemberMetrics::roundTrip);
        if (disks.isEmpty() && answer > SLOW_NETWORK && roundTrip < answer / 2) {
            busy.add("members are overloaded: they respond in %s, but the network round trip is %s"
                    .formatted(text(answer), text(roundTrip)));
        }
        List<String> lines = new ArrayList<>(disks);
        lines.addAll(busy);
        if (roundTrip > SLOW_NETWORK) {
            lines.add("the network is slow: a round trip takes " + text(roundTrip));
        }
        if (!disks.isEmpty()) {
            lines.add("longer timeouts do not fix a slow disk");
        } else if (!busy.isEmpty()) {
            lines.add("longer timeouts only mask an overloaded host");
        }
        return lines.isEmpty() ? "network and disks are fast enough" : String.join("\n", lines);
    }

    private static String disk(Measured member, String what, double bucket) {
        return "the disk of %s is slow: 1 %% of the writes to the %s take more than %s"
                .formatted(member.host(), what, text(bucket / 2));
    }

    private static String text(double milliseconds) {
        return String.format(Locale.ROOT, milliseconds < 10 ? "%.1f ms" : "%.0f ms", milliseconds);
    }
}
