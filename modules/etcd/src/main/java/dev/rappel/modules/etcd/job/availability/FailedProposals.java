package dev.rappel.modules.etcd.job.availability;

import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.ResultBuilder;
import dev.rappel.modules.etcd.access.rpc.MetricSamples;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds up the clients' writes that the members have failed, from readings of their own counters of requests. Those of
 * proposals would include Rappel's own, and etcd's. A counter starts at zero
 * with its process, so what it gains between the last reading and a restart is lost. Thread-safe.
 */
final class FailedProposals {
    /**
     * One reading of a member's metrics.
     *
     * @param started identifies the process, in Unix seconds
     * @param pending the proposals that have not been answered yet
     * @param isComplete whether the member counts the requests of all its listeners
     */
    record Reading(long started, long failed, long pending, boolean isComplete) {
        private static final String STARTED = "process_start_time_seconds";
        private static final String PENDING = "etcd_server_proposals_pending";
        private static final String VERSION = "etcd_server_version{";
        private static final String HANDLED = "grpc_server_handled_total{";

        /** The other codes are the client's own mistakes. An alarm refuses with the last two. */
        private static final String LOST = "Unknown|Unavailable|DeadlineExceeded|Canceled|Internal";

        /** Rappel grants a lease to see whether an alarm refuses it, so a refused grant does not count. */
        private static final Pattern FAILED_WRITE = Pattern.compile(
                "grpc_code=\"(%s|ResourceExhausted|DataLoss)\",grpc_method=\"(Put|Txn|DeleteRange)\"|grpc_code=\"(%s)\",grpc_method=\"LeaseGrant\""
                        .formatted(LOST, LOST));

        Reading(long started, long failed, long pending) {
            this(started, failed, pending, true);
        }

        static Optional<Reading> parse(String text) {
            MetricSamples metrics = MetricSamples.parse(text, STARTED, PENDING, VERSION, HANDLED);
            OptionalLong started = metrics.whole(STARTED);
            if (started.isEmpty()) {
                return Optional.empty();
            }
            double failed = metrics.values().entrySet().stream()
                    .filter(sample -> sample.getValue() > 0
                            && FAILED_WRITE.matcher(sample.getKey()).find())
                    .mapToDouble(Map.Entry::getValue)
                    .sum();
            boolean isComplete = metrics.values().keySet().stream()
                    .filter(name -> name.startsWith(VERSION))
                    .flatMap(name -> VersionNumber.parse(name.replaceAll(".*=\"|\".*", "")).stream())
                    .noneMatch(EtcdVersions.INCOMPLETE_GRPC_METRICS::includes);
            return Optional.of(new Reading(
                    started.getAsLong(),
                    Math.round(failed),
                    metrics.whole(PENDING).orElse(0),
                    isComplete));
        }
    }

    /** The count of one member. */
    private static final class Counter {
        private Optional<Reading> last = Optional.empty();
        private long total;
        private long beforeThisRun;
        private boolean readInThisRun;

        /** Whether a reading was due and failed, and none has succeeded since. */
        private boolean missed;

        /** Whether the last process was read right before its interruption. */
        private boolean closed;

        /** Whether the total may be too low for good. */
        private boolean hasGap;

        private boolean isComplete() {
            return last.isPresent() && !hasGap && (!missed || closed);
        }
    }

    private final SortedMap<String, Counter> counters = new TreeMap<>();
    private long pending;

    private Counter counter(String host) {
        return counters.computeIfAbsent(host, _ -> new Counter());
    }

    /** Takes the readings of one member in the order in which they were made. */
    synchronized void record(String host, Reading now) {
        Counter counter = counter(host);
        if (counter.last.isEmpty()) {
            // A member that was missed at the start may have failed these before the run, or during it.
            counter.hasGap |= counter.missed && now.failed() > 0;
        } else if (isSameProcess(counter.last.get(), now)) {
            counter.total += now.failed() - counter.last.get().failed();
        } else if (!counter.closed && now.failed() >= counter.last.get().failed()) {
            // A step of the host's clock looks like a restart, and the failures before the run must not count.
            counter.total += now.failed() - counter.last.get().failed();
            counter.hasGap = true;
        } else {
            counter.total += now.failed();
            counter.hasGap |= !counter.closed;
            counter.closed = false;
        }
        if (!counter.readInThisRun) {
            counter.beforeThisRun = counter.total;
            counter.readInThisRun = true;
        }
        counter.hasGap |= !now.isComplete();
        counter.last = Optional.of(now);
        counter.missed = false;
    }

    /** The start time is derived from the host's boot time, which moves a little when its clock is adjusted. */
    private static boolean isSameProcess(Reading earlier, Reading now) {
        return Math.abs(now.started() - earlier.started()) <= 1 && now.failed() >= earlier.failed();
    }

    synchronized void recordMissed(String host) {
        counter(host).missed = true;
    }

    /** Notes that the latest reading was the process's last chance, because the run now interrupts it. */
    synchronized void close(String host) {
        counter(host).closed = true;
    }

    /** Notes that no member has answered for a moment. A write that reaches no member fails uncounted. */
    synchronized void recordOutage() {
        counters.values().forEach(counter -> counter.hasGap = true);
    }

    /** Notes the proposals that an election has probably dropped, and whose deadline has not passed yet. */
    synchronized void addPending(long count) {
        pending += count;
    }

    private List<String> incomplete() {
        return counters.entrySet().stream()
                .filter(entry -> !entry.getValue().isComplete())
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isMeasured() {
        return counters.values().stream().anyMatch(counter -> counter.last.isPresent());
    }

    private long total() {
        return counters.values().stream().mapToLong(counter -> counter.total).sum();
    }

    synchronized String line() {
        return line(counters.values().stream()
                .mapToLong(counter -> counter.beforeThisRun)
                .sum());
    }

    private String line(long beforeThisRun) {
        if (!isMeasured()) {
            return "failed writes: not measured, because no member's metrics could be read";
        }
        List<String> incomplete = incomplete();
        String members = counters.entrySet().stream()
                .filter(entry -> entry.getValue().total > 0)
                .map(entry -> entry.getKey() + " " + AvailabilityText.count(entry.getValue().total))
                .collect(Collectors.joining(", "));
        return "failed writes: " + (incomplete.isEmpty() ? "" : "at least ") + AvailabilityText.count(total())
                + ", by the members' own counters"
                + (members.isEmpty() ? "" : " (" + members + ")")
                + (beforeThisRun == 0
                        ? ""
                        : "; " + AvailabilityText.count(beforeThisRun) + " of them before this resume")
                + (pending == 0 ? "" : "; " + AvailabilityText.count(pending) + " more still unanswered at the end")
                + (incomplete.isEmpty() ? "" : "; not measured throughout on " + String.join(", ", incomplete));
    }

    synchronized void addTo(ResultBuilder results) {
        ResultBuilder members = new ResultBuilder();
        counters.forEach((host, counter) -> counter.last.ifPresent(_ -> members.put(host, counter.total)));
        results.put("failed_proposals", isMeasured() ? new Value.Int(total()) : new Value.Nothing())
                .put("failed_proposals_of_members", members.fields())
                .put("failed_proposals_incomplete", incomplete())
                .put("pending_proposals", pending);
    }

    /** Returns what a resumed run needs to go on counting; empty before the first reading. */
    synchronized Optional<BackgroundTask.Totals> totals() {
        List<Value> state = new ArrayList<>();
        counters.forEach((host, counter) -> counter.last.ifPresent(last -> state.add(new ResultBuilder()
                .put("host", host)
                .put("started", last.started())
                .put("failed", last.failed())
                .put("total", counter.total)
                .put("closed", counter.closed)
                .put("gap", counter.hasGap)
                .fields())));
        return state.isEmpty()
                ? Optional.empty()
                : Optional.of(new BackgroundTask.Totals(
                        new ResultBuilder()
                                .put("counters", new Value.ListValue(state))
                                .fields(),
                        line(0)));
    }

    /** Continues from {@link #totals}. What the members have failed between the two runs is counted too. */
    synchronized void resume(BackgroundTask.Totals earlier) {
        if (!(earlier.state().fields().get("counters") instanceof Value.ListValue(List<Value> stored))) {
            return;
        }
        for (Value item : stored) {
            if (item instanceof Value.MapValue(var fields)
                    && fields.get("host") instanceof Value.Text(String host)
                    && fields.get("started") instanceof Value.Int started
                    && fields.get("failed") instanceof Value.Int failed
                    && fields.get("total") instanceof Value.Int total
                    && fields.get("closed") instanceof Value.Bool(boolean closed, var _)
                    && fields.get("gap") instanceof Value.Bool(boolean hasGap, var _)) {
                Counter counter = counter(host);
                counter.last = Optional.of(new Reading(started.number(), failed.number(), 0));
                counter.total = total.number();
                counter.beforeThisRun = total.number();
                counter.closed = closed;
                counter.hasGap = hasGap;
            }
        }
    }
}
