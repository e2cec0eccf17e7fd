package dev.rappel.cli.session;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.plan.check.DelegatedHosts;
import dev.rappel.engine.playbook.model.Play;
import dev.rappel.engine.text.Failure;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/** Connects to the hosts of a session and locks them, before they are observed. */
record SessionConnector(PlaybookSession session) {
    /** Connects to all hosts, and returns the failure for each unreachable one. */
    SequencedMap<String, Failure> connect() throws InterruptedException {
        List<Optional<Failure>> failures = new Parallel(session.forks()).each(session.hosts(), this::connect);
        SequencedMap<String, Failure> byHost = new LinkedHashMap<>();
        for (int i = 0; i < session.hosts().size(); i++) {
            String host = session.hosts().get(i);
            failures.get(i).ifPresent(f -> byHost.put(host, f));
        }
        return byHost;
    }

    private Optional<Failure> connect(String host) throws InterruptedException {
        try {
            // Connect with each required privilege, so that sudo failures are also reported for all hosts up front.
            Set<RunAs> needed = privileges(host);
            for (RunAs runAs : needed.isEmpty() ? Set.of(RunAs.LOGIN) : needed) {
                session.connections().to(host, runAs);
            }
            return Optional.empty();
        } catch (Failure failure) {
            // If sudo fails only for some tasks, the plan reports it on those tasks.
            return Optional.of(failure).filter(f -> f.kind() == Failure.Kind.UNREACHABLE);
        }
    }

    /** Locks the hosts of the plays. The run tries again where that fails, and reports why. */
    void tryLock(String holder) throws InterruptedException {
        var _ = new Parallel(session.forks())
                .each(
                        session.loaded().hosts().stream()
                                .filter(session.hosts()::contains)
                                .toList(),
                        host -> {
                            try {
                                session.connections().lock(host, holder);
                                return true;
                            } catch (Failure refused) {
                                return false;
                            }
                        });
    }

    private Set<RunAs> privileges(String name) {
        Set<RunAs> all = new LinkedHashSet<>();
        session.inventory()
                .host(name)
                .ifPresent(host -> session.loaded().plays().stream()
                        .filter(p -> p.hosts().contains(name))
                        .forEach(p -> all.addAll(session.calls().privileges(p, host))));
        return all;
    }

    /**
     * Whether the command can continue without the given hosts. Every play that targets one of them must ignore
     * unreachable hosts and have at least one other host. Any other host must be a delegate that its tasks can do without.
     */
    boolean canContinueWithout(Collection<String> excluded) {
        List<Play> affected = session.loaded().plays().stream()
                .filter(p -> !Collections.disjoint(p.hosts(), excluded))
                .toList();
        Set<String> optional = DelegatedHosts.optional(session.loaded().playbooks(), session.inventory());
        return affected.stream()
                        .allMatch(p -> p.ignoreUnreachable()
                                && !p.without(excluded).hosts().isEmpty())
                && excluded.stream()
                        .allMatch(h -> optional.contains(h)
                                || affected.stream().anyMatch(p -> p.hosts().contains(h)));
    }
}
