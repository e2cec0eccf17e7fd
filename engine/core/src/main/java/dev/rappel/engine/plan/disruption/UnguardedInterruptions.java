package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.registry.Modules;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.stream.Collectors;

/** Notes what a play interrupts on several hosts at once without a guard. Nothing shows that those form a cluster. */
final class UnguardedInterruptions {
    private static final NoteKind SIMULTANEOUS = new NoteKind("unguarded-on-several-hosts");
    private static final int MAX_NAMES = 5;

    private final SequencedSet<String> targets = new LinkedHashSet<>();
    private final CallResolver calls;

    private int mostHosts;

    UnguardedInterruptions(CallResolver calls) {
        this.calls = calls;
    }

    /** Adds the downtimes of one batch. */
    void add(List<Downtime> batch) {
        Map<Disruption.Target, List<Downtime>> byTarget = batch.stream()
                .filter(downtime -> downtime.member().isEmpty() && !isKnown(downtime) && !isInTurn(downtime, batch))
                .collect(Collectors.groupingBy(Downtime::target, LinkedHashMap::new, Collectors.toList()));
        byTarget.forEach((target, downtimes) -> {
            long hosts = Downtime.simultaneous(downtimes).stream()
                    .map(downtime -> downtime.begin().on())
                    .distinct()
                    .count();
            if (hosts > 0) {
                targets.add(name(target));
                mostHosts = Math.max(mostHosts, (int) hosts);
            }
        });
    }

    /**
     * Whether the service is known although no member was found, as in the repair of a cluster without a quorum: the
     * unit is named after a guard that is always on, or a bundled module is in a service's namespace and has its own
     * preconditions.
     */
    private boolean isKnown(Downtime downtime) {
        Modules modules = calls.modules();
        String module = downtime.begin().task().module().name();
        return (module.contains(".")
                        && !module.startsWith(ModuleSpec.THROUGH_ANSIBLE)
                        && modules.findAnsible(module).isEmpty()
                        && !modules.isFromPlugin(module))
                || modules.guards().stream()
                        .anyMatch(guard -> downtime.target().equals(new Disruption.Unit(guard.service() + ".service")));
    }

    /** Whether the host runs ahead of the others at that time, because it has stopped a member. */
    private static boolean isInTurn(Downtime downtime, List<Downtime> batch) {
        return batch.stream()
                .anyMatch(stop -> stop.member().isPresent()
                        && stop.kind() == Downtime.Kind.STOP
                        && stop.begin().on().equals(downtime.begin().on())
                        && stop.begin().number() <= downtime.begin().number()
                        && downtime.end() <= stop.end());
    }

    private static String name(Disruption.Target target) {
        return switch (target) {
            case Disruption.Unit(String name) -> name;
            case Disruption.Container(String name) -> "the container " + name;
            case Disruption.WholeHost() -> "any service";
        };
    }

    static String abbreviate(Collection<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    Notices note() {
        if (targets.isEmpty()) {
            return Notices.NONE;
        }
        return Notices.of(SIMULTANEOUS.of(
                "not guarded: %s may be down on %d hosts at once; if they form a cluster, set `serial: 1` on the play"
                        .formatted(abbreviate(targets), mostHosts)));
    }
}
