package dev.rappel.engine.playbook.model;

import dev.rappel.engine.expr.Expression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A play's host order and batching.
 *
 * @param serial the sizes of successive batches, where the last size repeats; if empty, all hosts run at once
 * @param order the key by which hosts are sorted in ascending order, re-evaluated after every batch
 * @param last a condition that moves matching hosts to the end, re-evaluated after every batch
 * @param keepsOrder whether the play has fixed the order of its hosts, so that a leader does not go last
 * @param partition the variable that splits hosts into partitions, each of which is rolled out independently
 * @param parallel the number of partitions that are rolled out concurrently
 * @param soak how long a batch must stay healthy before the next one starts
 * @param confirm whether to prompt between batches
 * @param guard read-only tasks that must pass immediately before each disruption of a host
 */
public record Strategy(
        List<Batch> serial,
        Optional<Expression> order,
        Optional<Expression> last,
        boolean keepsOrder,
        Optional<String> partition,
        int parallel,
        Duration soak,
        boolean confirm,
        List<Task> guard) {
    /** The strategy that runs all hosts in a single batch. */
    public static final Strategy ALL_AT_ONCE = new Strategy(
            List.of(), Optional.empty(), Optional.empty(), false, Optional.empty(), 1, Duration.ZERO, false, List.of());

    public Strategy {
        serial = List.copyOf(serial);
        guard = List.copyOf(guard);
    }

    public Strategy guardedBy(List<Task> tasks) {
        return new Strategy(serial, order, last, keepsOrder, partition, parallel, soak, confirm, tasks);
    }

    /** Whether hosts are processed in batches. */
    public boolean rolls() {
        return !serial.isEmpty();
    }

    /** Splits the hosts of a partition into its batches. */
    public List<List<String>> batches(List<String> hosts) {
        List<List<String>> batches = new ArrayList<>();
        int done = 0;
        while (done < hosts.size()) {
            int size = next(batches.size(), hosts.size(), hosts.size() - done);
            batches.add(hosts.subList(done, done + size));
            done += size;
        }
        return batches;
    }

    /** Whether every batch of a partition with this many hosts has a single host. */
    public boolean isSerial(int all) {
        return serial.isEmpty() ? all == 1 : serial.stream().allMatch(batch -> batch.of(all) == 1);
    }

    /**
     * Returns the size of the next batch.
     *
     * @param number the zero-based batch index
     * @param all the number of hosts in the play or partition
     * @param left the number of hosts not yet processed
     */
    public int next(int number, int all, int left) {
        return serial.isEmpty()
                ? left
                : Math.min(left, serial.get(Math.min(number, serial.size() - 1)).of(all));
    }

    /** The size of a batch. */
    public sealed interface Batch {
        /** Returns the batch size for a total of {@code all} hosts. The result is at least one. */
        int of(int all);

        record Count(int hosts) implements Batch {
            @Override
            public int of(int all) {
                return Math.max(1, Math.min(hosts, all));
            }
        }

        /** A percentage of the hosts, rounded down as in Ansible. */
        record Percent(int percent) implements Batch {
            @Override
            public int of(int all) {
                return Math.max(1, (int) ((long) all * percent / 100));
            }
        }
    }
}
