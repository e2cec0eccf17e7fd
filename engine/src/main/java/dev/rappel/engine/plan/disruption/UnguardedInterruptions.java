package dev.rappel.engine.plan.disruption;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleSpec;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.InterruptedServices;
import dev.rappel.engine.plan.observe.MemberFinder;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.playbook.model.EnabledGuards;
import dev.rappel.engine.registry.DeclaredGuard;
import dev.rappel.engine.registry.LoadedGuardFile;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns about what a play interrupts without a guard: services whose guard is not enabled or finds no member, and any other on several hosts at once. */
final class UnguardedInterruptions {
    private static final int MAX_NAMES = 5;

    private final SequencedSet<String> targets = new LinkedHashSet<>();
    private final CallResolver calls;
    private final MemberFinder finder;
    private final InterruptedServices interrupted;
    private int mostHosts;

    UnguardedInterruptions(CallResolver calls, MemberFinder finder, InterruptedServices interrupted) {
        this.calls = calls;
        this.finder = finder;
        this.interrupted = interrupted;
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
     * preconditions. A suggested guard has its own warning.
     */
    private boolean isKnown(Downtime downtime) {
        Modules modules = calls.modules();
        String module = downtime.begin().task().module().name();
        return (module.contains(".")
                        && !module.startsWith(ModuleSpec.THROUGH_ANSIBLE)
                        && modules.findAnsible(module).isEmpty()
                        && !modules.isFromPlugin(module))
                || interrupted.suggestsGuard(downtime.begin().on(), downtime.target())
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

    List<String> warnings(PlayPlan plan, DisruptionPlanner.Access access, Parallel parallel)
            throws InterruptedException {
        List<String> warnings = new ArrayList<>(notEnabledWarnings().toList());

        SortedSet<String> hosts = interrupted.hosts();
        if (!hosts.isEmpty()) {
            hosts.addAll(plan.hosts());
        }
        for (LoadedGuardFile file : finder.play().guards().files()) {
            List<String> enabledOn =
                    hosts.stream().filter(host -> entry(file, host).isPresent()).toList();
            Set<String> services =
                    file.guards().stream().map(DeclaredGuard::service).collect(Collectors.toSet());
            if (enabledOn.isEmpty() || services.isEmpty()) {
                continue;
            }
            if (plan.clusters().stream().anyMatch(cluster -> services.contains(cluster.service()))
                    || parallel.each(enabledOn, host -> hasMember(host, services, access))
                            .contains(true)) {
                file.guards().stream()
                        .filter(guard -> !interrupted.standalone(guard).isEmpty())
                        .forEach(guard -> warnings.add(
                                "not guarded: the play interrupts %s on %s, where its guard finds no cluster"
                                        .formatted(guard.service(), abbreviate(interrupted.standalone(guard)))));
            } else {
                warnings.add(
                        "not guarded: the guard %s finds no member on %s; `rappel guards %1$s -i INVENTORY` shows what it sees"
                                .formatted(
                                        entry(file, enabledOn.getFirst())
                                                .orElseThrow()
                                                .written(),
                                        abbreviate(enabledOn)));
            }
        }
        simultaneousWarning().ifPresent(warnings::add);
        return warnings;
    }

    private Optional<EnabledGuards.Entry> entry(LoadedGuardFile file, String host) {
        return finder.play().guards().entriesOn(host).stream()
                .filter(entry -> entry.file().equals(file))
                .findFirst();
    }

    /** Whether a host runs a member of these services, even one that the play does not interrupt. */
    private boolean hasMember(String host, Set<String> services, DisruptionPlanner.Access access)
            throws InterruptedException {
        RunAs privileges = calls.elevatedPrivileges(
                finder.play(), finder.play().names().host(host).orElseThrow());
        try {
            return !finder.allOn(access.to(host, privileges), privileges, services::contains)
                    .isEmpty();
        } catch (Failure unknown) {
            return false;
        }
    }

    /** Returns one warning for all hosts that need the same line. */
    private Stream<String> notEnabledWarnings() {
        record Remedy(List<String> enabled, SortedSet<String> missing) {}
        Map<Remedy, List<String>> hosts = new LinkedHashMap<>();
        interrupted.notEnabled().forEach((host, missing) -> {
            List<String> enabled = finder.play().guards().entriesOn(host).stream()
                    .map(EnabledGuards.Entry::written)
                    .toList();
            hosts.computeIfAbsent(new Remedy(enabled, missing), _ -> new ArrayList<>())
                    .add(host);
        });
        return hosts.entrySet().stream()
                .map(group -> "not guarded: the play interrupts %s on %s; to enable the bundled %s, set `%s: [%s]`"
                        .formatted(
                                String.join(" and ", group.getKey().missing()),
                                abbreviate(group.getValue()),
                                group.getKey().missing().size() == 1 ? "guard" : "guards",
                                EnabledGuards.VARIABLE,
                                Stream.concat(group.getKey().enabled().stream(), group.getKey().missing().stream())
                                        .map(UnguardedInterruptions::yamlScalar)
                                        .collect(Collectors.joining(", "))));
    }

    private static String yamlScalar(String entry) {
        return entry.matches("[\\w./][\\w./-]*") ? entry : "'" + entry.replace("'", "''") + "'";
    }

    static String abbreviate(Collection<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    private Optional<String> simultaneousWarning() {
        if (targets.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "not guarded: %s may be down on %d hosts at once; if they form a cluster, set `serial: 1` on the play"
                        .formatted(abbreviate(targets), mostHosts));
    }
}
