package dev.rappel.engine.run.state;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import java.util.stream.Collectors;

/** What turns a task into calls during a run: the inventory, the resolver, and the values that tasks have set. */
public final class TaskInputs {
    private final Inventory inventory;
    private final LearnedValues values;
    private volatile CallResolver calls;

    public TaskInputs(Inventory inventory, CallResolver calls, LearnedValues values) {
        this.inventory = inventory;
        this.calls = calls;
        this.values = values;
    }

    public Inventory inventory() {
        return inventory;
    }

    public CallResolver calls() {
        return calls;
    }

    public LearnedValues values() {
        return values;
    }

    public void follow(Plan plan) {
        calls = calls.needing(
                plan.plays().stream().flatMap(play -> play.needed().stream()).collect(Collectors.toSet()));
    }

    public Host host(String name) {
        return inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
    }
}
