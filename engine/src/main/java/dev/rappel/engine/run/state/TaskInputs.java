package dev.rappel.engine.run.state;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;

/** What turns a task into calls during a run: the inventory, the resolver, and the values that tasks have set. */
public record TaskInputs(Inventory inventory, CallResolver calls, LearnedValues values) {

    public Host host(String name) {
        return inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
    }
}
