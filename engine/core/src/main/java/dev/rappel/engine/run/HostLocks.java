package dev.rappel.engine.run;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.host.Hosts;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.guard.ClusterReservations;
import dev.rappel.engine.run.rollback.HostFailure;
import dev.rappel.engine.run.state.HostAliases;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Prepares all hosts of a run before any of them is changed. */
record HostLocks(
        RunLog log,
        RunControl control,
        Hosts connections,
        HostAliases machines,
        RunHosts hosts,
        ClusterReservations reservations) {

    /**
     * Locks the hosts, and takes over what earlier runs have left on them.
     *
     * @param optional those that may be unreachable
     */
    void lock(List<String> names, Set<String> optional) throws Failure, InterruptedException {
        each(names, host -> hosts.lock(host, optional.contains(host)));
        List<String> locked = names.stream().filter(hosts::isLocked).toList();
        locked.forEach(machines::add);
        each(locked, host -> {
            if (connections.hasOrphans(host)) {
                reservations.awaitOrphanedCommands(host);
            }
            hosts.clear(host);
            for (Entry change : log.ledger().awaited(host)) {
                reservations.takeOver(change);
            }
        });
    }

    /** Names the runs that have locked these hosts, because their work may explain what a run that only reads finds. */
    void reportOtherRuns(List<String> names) throws Failure, InterruptedException {
        Map<String, String> holders = new ConcurrentHashMap<>();
        each(names, host -> connections.lockHolder(host).ifPresent(holder -> holders.put(host, holder)));
        names.stream()
                .filter(holders::containsKey)
                .collect(Collectors.groupingBy(holders::get, LinkedHashMap::new, Collectors.toList()))
                .forEach((holder, locked) -> log.emit(new Event.OtherRunSeen(log.now(), locked, holder)));
    }

    private void each(List<String> names, RunControl.HostCheck step) throws Failure, InterruptedException {
        Map<String, Failure> failures = control.failuresOf(names, step);
        failures.forEach((host, failure) -> {
            if (failure.kind() == Failure.Kind.UNREACHABLE) {
                log.emit(new Event.HostLost(log.now(), host, failure));
            }
        });
        if (!failures.isEmpty()) {
            throw HostFailure.combine(HostFailure.of(failures), false);
        }
    }
}
