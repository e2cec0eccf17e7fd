package dev.rappel.cli.metrics;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.event.EventListener;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskIndex;
import dev.rappel.engine.module.Gauge;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.secret.KnownSecrets;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures that the tasks of one cluster's plan or run have returned. Thread-safe. */
final class TaskMetrics implements EventListener {
    private record Source(TaskIndex task, int iteration, String host) {}

    /** For each play, the module of each task. */
    private final List<List<Module<?, ?>>> modules;

    private final Map<Source, List<Gauge.Sample>> bySource = new LinkedHashMap<>();

    TaskMetrics(Modules registry, List<Play> plays) {
        this.modules = plays.stream()
                .map(play -> play.tasks().stream()
                        .<Module<?, ?>>map(task -> registry.module(task.module()))
                        .toList())
                .toList();
    }

    void add(ObservedResult observed) {
        add(
                new Source(new TaskIndex(observed.play(), observed.task()), observed.iteration(), observed.host()),
                observed.result());
    }

    @Override
    public synchronized void on(Event event) {
        if (event instanceof Event.RunStarted) {
            bySource.clear();
        } else if (event instanceof Event.ResultKnown(var _, Place place, Value.MapValue result, var _)) {
            add(new Source(place.taskIndex(), place.iteration(), place.host()), result);
        }
    }

    private synchronized void add(Source source, Value.MapValue result) {
        List<Gauge.Sample> samples =
                modules.get(source.task().play()).get(source.task().task()).metrics(result);
        if (!samples.isEmpty()) {
            bySource.put(source, samples);
        }
    }

    /** Returns the samples in the order of the tasks. Those of a task that ran on several hosts name their host. */
    synchronized Stream<Gauge.Sample> samples(KnownSecrets secrets) {
        Map<TaskIndex, Set<String>> hosts = bySource.keySet().stream()
                .collect(Collectors.groupingBy(Source::task, Collectors.mapping(Source::host, Collectors.toSet())));
        List<Gauge.Sample> all = new ArrayList<>();
        bySource.forEach((source, samples) -> {
            boolean several = hosts.getOrDefault(source.task(), Set.of()).size() > 1;
            samples.forEach(sample ->
                    all.add(masked(several ? sample.with(Map.of("host", source.host())) : sample, secrets)));
        });
        return all.stream();
    }

    private static Gauge.Sample masked(Gauge.Sample sample, KnownSecrets secrets) {
        Map<String, String> labels = new HashMap<>(sample.labels());
        labels.replaceAll((_, value) -> secrets.mask(value));
        return sample.with(labels);
    }
}
