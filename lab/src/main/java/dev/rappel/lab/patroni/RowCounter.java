package dev.rappel.lab.patroni;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.host.LabHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/** Inserts numbered rows into the primary, one at a time, and finally reads back every acknowledged one. */
public final class RowCounter implements AutoCloseable {
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(10);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final Duration PRIMARY_TIMEOUT = Duration.ofSeconds(90);

    private final List<LabHost> hosts;
    private final PrimaryConnection primary;
    private final UUID run = UUID.randomUUID();
    private final Thread writer =
            Thread.ofPlatform().name("row-counter").daemon().unstarted(this::write);
    private final AtomicInteger count = new AtomicInteger();
    private volatile boolean stopping;

    // Owned by the writer until it has ended.
    private final BitSet acknowledged = new BitSet();
    private final List<String> primaries = new ArrayList<>();
    private int failed;
    private long longestGapNanos;

    private RowCounter(List<LabHost> hosts) {
        this.hosts = List.copyOf(hosts);
        this.primary = new PrimaryConnection(hosts);
    }

    /**
     * Starts writing.
     *
     * @throws Failure if none of the hosts becomes the primary in time
     */
    public static RowCounter start(List<LabHost> hosts) throws Failure, InterruptedException {
        RowCounter counter = new RowCounter(hosts);
        if (counter.executeWithRetries("create table if not exists counted (run uuid, n int)")
                .isEmpty()) {
            throw Failure.of(Failure.Kind.FAILED, "PostgreSQL accepts no writes")
                    .why("no host was the primary within " + PRIMARY_TIMEOUT.toSeconds() + " s");
        }
        counter.writer.start();
        return counter;
    }

    /** The number of rows acknowledged so far. */
    public int acknowledged() {
        return count.get();
    }

    /** Stops writing and verifies the rows. */
    public RowReport stop() throws InterruptedException {
        stopping = true;
        writer.join();
        Optional<List<String>> found = executeWithRetries("select n from counted where run = '" + run + "'");
        primary.close();
        BitSet missing = (BitSet) acknowledged.clone();
        found.orElse(List.of()).forEach(n -> missing.clear(Integer.parseInt(n)));
        return new RowReport(
                count.get(),
                failed,
                found.isPresent() ? OptionalInt.of(missing.cardinality()) : OptionalInt.empty(),
                Duration.ofNanos(longestGapNanos),
                primaries);
    }

    private void write() {
        long last = System.nanoTime();
        try (primary) {
            for (int n = 0; !stopping; n++) {
                Optional<List<String>> server = primary.execute(
                        "insert into counted values ('" + run + "', " + n + ") returning host(inet_server_addr())");
                long now = System.nanoTime();
                longestGapNanos = Math.max(longestGapNanos, now - last);
                if (server.isPresent()) {
                    last = now;
                    acknowledge(n, server.get().getFirst());
                } else {
                    failed++;
                }
                Thread.sleep(server.isPresent() ? WRITE_INTERVAL : RETRY_INTERVAL);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void acknowledge(int n, String address) {
        acknowledged.set(n);
        count.incrementAndGet();
        String name = hosts.stream()
                .filter(host -> host.address().equals(address))
                .map(LabHost::name)
                .findFirst()
                .orElse(address);
        if (primaries.isEmpty() || !primaries.getLast().equals(name)) {
            primaries.add(name);
        }
    }

    private Optional<List<String>> executeWithRetries(String sql) throws InterruptedException {
        long end = System.nanoTime() + PRIMARY_TIMEOUT.toNanos();
        Optional<List<String>> result = primary.execute(sql);
        while (result.isEmpty() && System.nanoTime() < end) {
            Thread.sleep(RETRY_INTERVAL);
            result = primary.execute(sql);
        }
        return result;
    }

    /** Stops writing without verifying. */
    @Override
    public void close() {
        stopping = true;
    }
}
