package dev.rappel.cli;

import dev.rappel.engine.Session;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.module.RunAs;
import dev.rappel.engine.plan.CallResolver;
import dev.rappel.engine.plan.IdentityProbe;
import dev.rappel.engine.plan.LearnedValues;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.StrategyHostSorter;
import dev.rappel.engine.playbook.Play;
import dev.rappel.engine.playbook.Playbook;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.KnownSecrets;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The hosts of a command with all that is needed to work on them.
 *
 * @param hosts the names of those that are worked on
 */
record PlaybookSession(
        LoadedPlaybooks reading,
        Inventory inventory,
        List<String> hosts,
        CallResolver calls,
        HostConnections links,
        KnownSecrets secrets,
        int forks)
        implements AutoCloseable {
    PlaybookSession {
        hosts = List.copyOf(hosts);
    }

    /** The same with fewer hosts, on the same connections. */
    PlaybookSession without(Collection<String> some) {
        List<Playbook> fewer =
                reading.playbooks().stream()
                        .map(b ->
                                new Playbook(
                                        b.name(),
                                        b.plays().stream().map(p -> p.without(some)).toList()))
                        .toList();
        return new PlaybookSession(
                new LoadedPlaybooks(reading.request(), reading.kinds(), fewer, reading.problems()),
                inventory,
                hosts.stream().filter(h -> !some.contains(h)).toList(),
                calls,
                links,
                secrets,
                forks);
    }

    /** Whether every play that has any of these hosts goes on without them, and keeps others. */
    boolean spares(Collection<String> some) {
        List<Play> theirs =
                reading.playbooks().stream()
                        .flatMap(b -> b.plays().stream())
                        .filter(p -> !Collections.disjoint(p.hosts(), some))
                        .toList();
        return theirs.stream()
                        .allMatch(p -> p.ignoreUnreachable() && !p.without(some).hosts().isEmpty())
                && some.stream()
                        .allMatch(h -> theirs.stream().anyMatch(p -> p.hosts().contains(h)));
    }

    /** A plan, with what is known on each host once it is made. */
    record Planned(Plan plan, LearnedValues world, boolean speaks) {}

    /** Connects to all hosts; those that do not let us work, each with the reason. */
    SequencedMap<String, Failure> connect() throws InterruptedException {
        List<Optional<Failure>> failures = new Parallel(forks).each(hosts, this::connect);
        SequencedMap<String, Failure> byHost = new LinkedHashMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            String host = hosts.get(i);
            failures.get(i).ifPresent(f -> byHost.put(host, f));
        }
        return byHost;
    }

    private Optional<Failure> connect(String host) throws InterruptedException {
        try {
            // Refusals of sudo are reported for all hosts at once too, before anything is done.
            Set<RunAs> needed = rights(host);
            for (RunAs rights : needed.isEmpty() ? Set.of(RunAs.LOGIN) : needed) {
                links.to(host, rights);
            }
            return Optional.empty();
        } catch (Failure failure) {
            // Where sudo refuses only some tasks, the plan says so beside them.
            return Optional.of(failure).filter(f -> f.kind() == Failure.Kind.UNREACHABLE);
        }
    }

    private Set<RunAs> rights(String name) {
        Set<RunAs> all = new LinkedHashSet<>();
        inventory
                .host(name)
                .ifPresent(host ->
                        reading.playbooks().stream()
                                .flatMap(p -> p.plays().stream())
                                .filter(p -> p.hosts().contains(name))
                                .forEach(p -> all.addAll(calls.rights(p, host))));
        return all;
    }

    /**
     * @param unreachable the hosts that were left out because they cannot be reached
     */
    Planned plan(String id, PlanRequest asked, List<String> unreachable)
            throws Failure, InterruptedException {
        Instant made = Instant.now();
        Session.Planned planned =
                engine().plan(reading.playbooks(), new StrategyHostSorter(inventory), unreachable);
        List<PlayPlan> plays = planned.plays();
        return new Planned(
                new Plan(
                        id,
                        made,
                        asked,
                        PlanInputHashes.of(reading, inventory, plays),
                        plays,
                        new IdentityProbe(inventory, calls, links).of(plays, forks),
                        calls.resumeState(),
                        false),
                planned.values(),
                planned.speaks());
    }

    Session engine() {
        return new Session(inventory, calls, links, forks);
    }

    @Override
    public void close() {
        links.close();
    }
}
