package dev.rappel.cli.session;

import dev.rappel.engine.Session;
import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.plan.check.LocalInputs;
import dev.rappel.engine.plan.observe.IdentityProbe;
import dev.rappel.engine.plan.order.StrategyHostSorter;
import dev.rappel.engine.plan.planner.ObservedResult;
import dev.rappel.engine.plan.resolve.CallResolver;
import dev.rappel.engine.plan.resolve.LearnedValues;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.playbook.model.Playbook;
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
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The playbooks, inventory and connections of one command.
 *
 * @param hosts the names of the hosts to operate on
 */
public record PlaybookSession(
        LoadedPlaybooks loaded,
        Inventory inventory,
        List<String> hosts,
        CallResolver calls,
        HostConnections connections,
        KnownSecrets secrets,
        int forks)
        implements AutoCloseable {
    public PlaybookSession {
        hosts = List.copyOf(hosts);
    }

    /** Returns a session that excludes the given hosts and shares the connections of this session. */
    PlaybookSession without(Collection<String> excluded) {
        List<Playbook> remaining = loaded.playbooks().stream()
                .map(b -> new Playbook(
                        b.name(),
                        b.plays().stream().map(p -> p.without(excluded)).toList()))
                .toList();
        return new PlaybookSession(
                new LoadedPlaybooks(
                        loaded.request(),
                        loaded.config(),
                        loaded.kinds(),
                        remaining,
                        loaded.problems(),
                        loaded.sources()),
                inventory,
                hosts.stream().filter(h -> !excluded.contains(h)).toList(),
                calls,
                connections,
                secrets,
                forks);
    }

    /**
     * Whether the command can continue without the given hosts. Every play that targets one of them must ignore
     * unreachable hosts and have at least one other host. Any other host must be a delegate that its tasks can do without.
     */
    boolean canContinueWithout(Collection<String> excluded) {
        List<Play> affected = loaded.plays().stream()
                .filter(p -> !Collections.disjoint(p.hosts(), excluded))
                .toList();
        Set<String> optional = DelegatedHosts.optional(loaded.playbooks(), inventory);
        return affected.stream()
                        .allMatch(p -> p.ignoreUnreachable()
                                && !p.without(excluded).hosts().isEmpty())
                && excluded.stream()
                        .allMatch(h -> optional.contains(h)
                                || affected.stream().anyMatch(p -> p.hosts().contains(h)));
    }

    /** A plan and the values learned on each host while planning. */
    record Planned(
            Plan plan, LearnedValues learnedValues, boolean printsMessages, List<ObservedResult> observedResults) {}

    /** Connects to all hosts, and returns the failure for each unreachable one. */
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
            // Connect with each required privilege, so that sudo failures are also reported for all
            // hosts up
            // front.
            Set<RunAs> needed = privileges(host);
            for (RunAs runAs : needed.isEmpty() ? Set.of(RunAs.LOGIN) : needed) {
                connections.to(host, runAs);
            }
            return Optional.empty();
        } catch (Failure failure) {
            // If sudo fails only for some tasks, the plan reports it on those tasks.
            return Optional.of(failure).filter(f -> f.kind() == Failure.Kind.UNREACHABLE);
        }
    }

    /** Locks the hosts of the plays. The run tries again where that fails, and reports why. */
    void tryLock(String holder) throws InterruptedException {
        var _ = new Parallel(forks)
                .each(loaded.hosts().stream().filter(hosts::contains).toList(), host -> {
                    try {
                        connections.lock(host, holder);
                        return true;
                    } catch (Failure refused) {
                        return false;
                    }
                });
    }

    private Set<RunAs> privileges(String name) {
        Set<RunAs> all = new LinkedHashSet<>();
        inventory
                .host(name)
                .ifPresent(host -> loaded.plays().stream()
                        .filter(p -> p.hosts().contains(name))
                        .forEach(p -> all.addAll(calls.privileges(p, host))));
        return all;
    }

    /**
     * Observes the hosts and creates the plan.
     *
     * @param unreachable the hosts that were skipped as unreachable
     */
    Planned plan(String id, PlanRequest request, List<String> unreachable, Consumer<String> progress)
            throws Failure, InterruptedException {
        Instant createdAt = Instant.now();
        Session.Planned planned =
                engine().plan(loaded.playbooks(), new StrategyHostSorter(inventory), unreachable, progress);
        List<PlayPlan> plays = planned.plays();
        List<Plan.FileHash> files = PlanInputHashes.of(loaded, inventory, plays, planned.files(), secrets);

        return new Planned(
                new Plan(
                        id,
                        createdAt,
                        request,
                        files,
                        plays,
                        new IdentityProbe(inventory, calls, connections).of(plays, forks),
                        calls.ledger(),
                        false,
                        calls.modules().pluginGuards(),
                        loaded.request().ansible().core().version(),
                        true),
                planned.values(),
                planned.speaks(),
                planned.observedResults());
    }

    public List<Play> plays() {
        return loaded.plays();
    }

    /**
     * Returns the local files that are known to be used before any host is contacted.
     *
     * @param whole the inventory that this session's is a part of
     */
    public List<Plan.FileHash> inputFiles(Inventory whole) {
        return Stream.concat(
                        PlanInputHashes.offline(loaded, whole).stream(),
                        LocalInputs.offline(plays(), inventory).files(_ -> true).stream())
                .distinct()
                .toList();
    }

    public Session engine() {
        return new Session(inventory, calls, connections, forks);
    }

    @Override
    public void close() {
        connections.close();
    }
}
