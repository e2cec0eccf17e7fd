package dev.rappel.engine.plan.resolve;

import dev.rappel.engine.value.NameBindings;
import dev.rappel.engine.value.Value;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The values that tasks have set on each host so far: registered results, facts and variables.
 * Thread-safe.
 */
public final class LearnedValues {
    private static final NameBindings.Bound ABSENT = new NameBindings.Absent();

    private final Map<String, Map<String, NameBindings.Bound>> hosts = new ConcurrentHashMap<>();
    private final Set<String> flags = ConcurrentHashMap.newKeySet();
    private final AtomicLong changes = new AtomicLong();

    /** Returns a modification count, for detecting that values have changed. */
    public long changes() {
        return changes.get();
    }

    /** Returns a live view of a host's values. */
    public NameBindings bindings(String host) {
        Map<String, NameBindings.Bound> known = of(host);
        return asked -> {
            NameBindings.Qualified name = NameBindings.Qualified.parse(asked);
            if (flags.contains(name.name())) {
                return new NameBindings.Known(new Value.Bool(true));
            }
            return (name.host().isEmpty() ? known : of(name.host().get())).getOrDefault(name.name(), ABSENT);
        };
    }

    public void put(String host, String name, Value value) {
        bind(host, name, new NameBindings.Known(value));
    }

    /** Marks a variable as unknown until its task has run on the host. */
    public void markUnknown(String host, String name) {
        bind(host, name, new NameBindings.Unknown());
    }

    /** Defines a name as true on all hosts. */
    public void flag(String name) {
        if (flags.add(name)) {
            changes.incrementAndGet();
        }
    }

    private void bind(String host, String name, NameBindings.Bound bound) {
        of(host).put(name, bound);
        changes.incrementAndGet();
    }

    private Map<String, NameBindings.Bound> of(String host) {
        return hosts.computeIfAbsent(host, _ -> new ConcurrentHashMap<>());
    }
}
