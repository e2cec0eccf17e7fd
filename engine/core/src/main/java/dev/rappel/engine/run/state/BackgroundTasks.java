package dev.rappel.engine.run.state;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.BackgroundTask;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.platform.Threads;
import dev.rappel.engine.run.control.TimeSource;
import dev.rappel.engine.value.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Manages the background tasks of a run and samples their metrics once a second. */
public final class BackgroundTasks {
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    private final SequencedMap<String, BackgroundTask> running = new LinkedHashMap<>();
    /** The latest totals in the journal, by task name. */
    private final Map<String, BackgroundTask.Totals> totals = new HashMap<>();

    private final TimeSource time;
    private final Consumer<Event> listener;
    private Optional<Thread> sampler = Optional.empty();

    public BackgroundTasks(TimeSource time, Consumer<Event> listener) {
        this.time = time;
        this.listener = listener;
    }

    /** Takes over what the tasks have counted in the run that this one resumes. */
    synchronized void resume(Map<String, BackgroundTask.Totals> earlier) {
        totals.putAll(earlier);
    }

    public synchronized void start(String name, Supplier<BackgroundTask> start) {
        if (!running.containsKey(name)) {
            BackgroundTask task = start.get();
            Optional.ofNullable(totals.get(name)).ifPresent(task::resume);
            running.put(name, task);
            if (sampler.isEmpty()) {
                sampler = Optional.of(Threads.start("samples", this::sampleLoop));
            }
        }
    }

    private void sampleLoop() {
        try {
            while (true) {
                Thread.sleep(SAMPLE_INTERVAL);
                sample();
            }
        } catch (InterruptedException stopped) {
            // The run has ended.
        }
    }

    private synchronized void sample() {
        running.forEach((name, task) -> record(name, task, task.sample()));
    }

    private void record(String name, BackgroundTask task, Value.MapValue metrics) {
        Optional<BackgroundTask.Totals> changed = task.totals().filter(latest -> !latest.equals(totals.get(name)));
        changed.ifPresent(latest -> totals.put(name, latest));
        if (!metrics.fields().isEmpty() || changed.isPresent()) {
            listener.accept(new Event.Sampled(time.now(), name, metrics, changed));
        }
    }

    /** Lets the tasks read what an interruption would reset, and journals it in case the run is killed. */
    synchronized void beforeInterruption(String host) {
        running.forEach((name, task) -> {
            task.beforeInterruption(host);
            record(name, task, ModuleCall.nothing());
        });
    }

    /** Tells the tasks what a host is about to do. */
    synchronized void enter(Place place, PlayPlan play) {
        running.values()
                .forEach(task -> task.phase(
                        place.host(),
                        place.title(),
                        play.tasks().get(place.task()).module(),
                        play.rolls()));
    }

    /** Returns a status line for each task, by task name. */
    public synchronized Map<String, String> lines() {
        Map<String, String> lines = new LinkedHashMap<>();
        running.forEach((name, task) -> lines.put(name, task.line()));
        return lines;
    }

    /** Stops all tasks, even if some of them fail to stop cleanly. */
    public synchronized void end() {
        sampler.ifPresent(Thread::interrupt);
        running.forEach((name, task) -> listener.accept(end(name, task)));
        totals.forEach((name, earlier) -> {
            if (!running.containsKey(name)) {
                List<String> summary = List.of("not measured in this run; before it, " + earlier.line());
                listener.accept(new Event.BackgroundEnded(time.now(), name, ModuleCall.nothing(), summary));
            }
        });
        running.clear();
        totals.clear();
    }

    private Event end(String name, BackgroundTask task) {
        try {
            Value.MapValue results = task.end();
            record(name, task, ModuleCall.nothing());
            return new Event.BackgroundEnded(time.now(), name, results, task.summary(), task.table());
        } catch (RuntimeException e) {
            return new Event.BackgroundEnded(time.now(), name, ModuleCall.nothing(), List.of("failed to stop: " + e));
        }
    }
}
