package dev.rappel.engine.plan.order;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.resolve.IncludeConditionEvaluator;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Task;
import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** A play's hosts, grouped into partitions by the value of a variable. Each partition is rolled out independently. */
public final class HostPartitions {
    private static final String ALL = "";

    private final SequencedMap<String, List<String>> parts = new LinkedHashMap<>();

    private final Map<String, String> partitions = new HashMap<>();

    private HostPartitions() {}

    /**
     * @param seen the values that tasks have set, in case one of them sets the partition variable
     */
    public static HostPartitions of(Play play, Inventory inventory, LearnedValues seen) {
        HostPartitions result = new HostPartitions();
        for (String name : play.hosts()) {
            String partition = play.strategy()
                    .partition()
                    .flatMap(variable -> inventory
                            .host(name)
                            .map(h -> play.names()
                                    .bindings(h, List.of(), seen.bindings(name))
                                    .find(variable)))
                    .map(bound -> bound instanceof NameBindings.Known(Value.Scalar scalar) ? scalar.written() : ALL)
                    .orElse(ALL);
            result.parts.computeIfAbsent(partition, _ -> new ArrayList<>()).add(name);
            result.partitions.put(name, partition);
        }
        return result;
    }

    /**
     * Returns the partition names in the order of their first hosts; a single empty name if the
     * play is not partitioned.
     */
    public List<String> names() {
        return List.copyOf(parts.keySet());
    }

    public List<String> hosts(String partition) {
        return List.copyOf(parts.getOrDefault(partition, List.of()));
    }

    /** Returns all hosts of the partition that contains {@code host}. */
    public List<String> partitionOf(String host) {
        return Optional.ofNullable(partitions.get(host)).map(parts::get).orElse(List.of(host));
    }

    /**
     * Groups the hosts that share one execution of a task. A {@code run_once} task runs once per
     * partition and, in a rolling play, once per planned batch.
     */
    public List<List<String>> groups(Play play, Task task, List<String> hosts) {
        if (!task.runOnce()) {
            return hosts.stream().map(List::of).toList();
        }
        return names().stream()
                .map(part -> hosts.stream()
                        .filter(host -> part.equals(partitions.get(host)))
                        .toList())
                .flatMap(part -> play.strategy().batches(part).stream())
                .toList();
    }

    /** Returns the hosts that will execute a task, as far as is known before the run. */
    public static List<Host> executors(Play play, Task task, Inventory inventory) {
        LearnedValues nothing = new LearnedValues();
        return of(play, inventory, nothing).groups(play, task, play.hosts()).stream()
                .map(group ->
                        group.stream().flatMap(n -> inventory.host(n).stream()).toList())
                .map(group -> IncludeConditionEvaluator.runOnceHost(task, group, nothing))
                .toList();
    }
}
