package dev.rappel.engine.playbook;

import dev.rappel.engine.expr.Expression;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The order in which a play goes through its hosts, and how many it changes at a time.
 *
 * @param serial the sizes of the batches, one after the other, the last one repeated; empty: all
 *     hosts at once
 * @param order hosts with smaller values go first; evaluated anew after every batch
 * @param last hosts for which this is true go after all others; evaluated anew after every batch
 * @param partition the variable by whose value hosts are divided; each part rolls by itself
 * @param parallel how many parts roll at the same time
 * @param soak how long a batch must stay well before the next one begins
 * @param confirm whether a person is asked between batches
 * @param guard tasks that only read and must pass right before each interruption of a host
 */
public record Strategy(
        List<Batch> serial,
        Optional<Expression> order,
        Optional<Expression> last,
        Optional<String> partition,
        int parallel,
        Duration soak,
        boolean confirm,
        List<Task> guard) {
    /** All hosts at the same time. */
    public static final Strategy ALL_AT_ONCE =
            new Strategy(
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    1,
                    Duration.ZERO,
                    false,
                    List.of());

    public Strategy {
        serial = List.copyOf(serial);
        guard = List.copyOf(guard);
    }

    Strategy guardedBy(List<Task> tasks) {
        return new Strategy(serial, order, last, partition, parallel, soak, confirm, tasks);
    }

    /** Whether hosts go one batch after the other. */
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
     * The size of the next batch.
     *
     * @param number the batch's number, from 0
     * @param all how many hosts the play, or this part of it, has in all
     * @param left how many of them have not gone yet
     */
    public int next(int number, int all, int left) {
        return serial.isEmpty()
                ? left
                : Math.min(left, serial.get(Math.min(number, serial.size() - 1)).of(all));
    }

    /** The size of a batch. */
    public sealed interface Batch {
        /** The number of hosts out of {@code all}, at least one. */
        int of(int all);

        record Count(int hosts) implements Batch {
            @Override
            public int of(int all) {
                return Math.max(1, Math.min(hosts, all));
            }
        }

        /** Rounded down, as Ansible does. */
        record Percent(int percent) implements Batch {
            @Override
            public int of(int all) {
                return Math.max(1, (int) ((long) all * percent / 100));
            }
        }
    }
}
