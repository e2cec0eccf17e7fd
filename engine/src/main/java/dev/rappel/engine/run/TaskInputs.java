package dev.rappel.engine.run;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;

/** What turns a task into calls during a run: the inventory, the resolver, and the values that tasks have set. */
record TaskInputs(Inventory inventory, CallResolver calls, LearnedValues values) {

    Host host(String name) {
        return inventory.host(name).orElseThrow(() -> new IllegalStateException("no host " + name));
    }
}
