package dev.rappel.cli.session;

import dev.rappel.engine.journal.RecordedRun;
import dev.rappel.engine.ledger.HostRecord;
import dev.rappel.engine.module.MachineIdentity;
import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.undo.States;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The machines behind the host names of a run.
 *
 * @param ids see {@link PlanBinding#machines}
 */
public record RunMachines(Map<String, String> ids) {
    static final RunMachines NONE = new RunMachines(Map.of());

    /** Why a run cannot be resumed: these names lead to other machines now. */
    public record Replaced(List<String> hosts) implements Failure.Reason {}

    /** The journal of an older version knows only the hosts that it has changed, and the members of its clusters. */
    static RunMachines of(RecordedRun run) {
        Map<String, String> ids = new HashMap<>();
        run.plan()
                .identities()
                .forEach(member -> member.machine()
                        .filter(machine -> !machine.id().isEmpty())
                        .ifPresent(machine -> ids.put(member.host(), machine.id())));
        for (HostRecord taken : run.records()) {
            taken.states().stream()
                    .filter(state -> state.subject().equals(States.Aspect.MACHINE.key())
                            && !state.get("id").isEmpty())
                    .forEach(state -> ids.put(taken.on(), MachineIdentity.digest(state.get("id"))));
        }
        return new RunMachines(ids)
                .updatedBy(new RunMachines(run.plan().binding().machines()));
    }

    /** Queries the hosts of a session. One that cannot be used is left out; its tasks report why. */
    static RunMachines observe(PlaybookSession session) throws InterruptedException {
        Map<String, String> ids = new ConcurrentHashMap<>();
        var _ = new Parallel(session.forks()).each(session.hosts(), host -> {
            try {
                session.connections().installationId(host).ifPresent(id -> ids.put(host, MachineIdentity.digest(id)));
                return true;
            } catch (Failure unusable) {
                return false;
            }
        });
        return new RunMachines(ids);
    }

    RunMachines updatedBy(RunMachines newer) {
        Map<String, String> all = new HashMap<>(ids);
        all.putAll(newer.ids);
        return new RunMachines(all);
    }

    /** @throws Failure of kind STALE, with the reason {@link Replaced}, if a host of the session is another machine */
    void requireSame(PlaybookSession session) throws Failure, InterruptedException {
        List<String> replaced = new ArrayList<>();
        for (Optional<String> host : new Parallel(session.forks())
                .map(
                        session.hosts().stream().filter(ids::containsKey).toList(),
                        name -> session.connections()
                                .installationId(name)
                                .filter(id -> !MachineIdentity.digest(id).equals(ids.get(name)))
                                .map(_ -> name))) {
            host.ifPresent(replaced::add);
        }
        if (!replaced.isEmpty()) {
            throw Failure.of(Failure.Kind.STALE, "the run cannot be resumed on another machine")
                    .reason(new Replaced(replaced))
                    .why("the machine ID differs on " + String.join(", ", replaced) + "; nothing was touched")
                    .help(
                            "check the inventory and the SSH configuration. A reinstalled host has lost the run's changes: resume without it, and plan again for it");
        }
    }
}
