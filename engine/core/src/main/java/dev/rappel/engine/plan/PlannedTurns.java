package dev.rappel.engine.plan;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Ledger;
import dev.rappel.engine.module.Act;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Collectors;

/** The turns that a plan has yet to take: the hosts that a play with {@code serial} changes, or that a guard lets go one by one. */
public final class PlannedTurns {
    private final SequencedSet<Turn> all = new LinkedHashSet<>();
    private final Map<Integer, Integer> certain = new HashMap<>();
    private final List<Turn> begun;

    public PlannedTurns(Plan plan) {
        Ledger ledger = plan.resumed();
        Map<Boolean, Set<Turn>> earlier = ledger.entries().stream()
                .filter(entry -> !entry.isInHook() && !entry.onlyRead() && entry.isInEffect())
                .collect(Collectors.partitioningBy(
                        Entry::isOpen,
                        Collectors.mapping(
                                entry -> new Turn(
                                        entry.place().play(), entry.place().host()),
                                Collectors.toSet())));
        Set<Turn> open = earlier.getOrDefault(true, Set.of());
        Set<Turn> finished = earlier.getOrDefault(false, Set.of());
        for (PlayPlan play : ledger.isReverting() ? List.<PlayPlan>of() : plan.plays()) {
            Set<String> members = play.clusters().stream()
                    .flatMap(cluster -> cluster.hosts().stream())
                    .collect(Collectors.toSet());
            for (String host : play.hosts()) {
                Turn turn = new Turn(play.number(), host);
                boolean known = play.rolls()
                        ? isChanged(play, host) || open.contains(turn)
                        : members.contains(host) || (!members.isEmpty() && isInterrupted(play, host));
                // A task that is known later has nothing left to do on a host that has finished.
                if (known || (play.rolls() && !finished.contains(turn) && play.mayChangeInTurn(host))) {
                    all.add(turn);
                    certain.merge(play.number(), known ? 1 : 0, Integer::sum);
                }
            }
        }
        begun = ledger.entries().stream()
                .filter(entry -> entry.isInEffect() && !entry.isInHook())
                .filter(entry -> entry.controlsService() && entry.hasSucceeded())
                .map(entry -> new Turn(entry.place().play(), entry.place().host()))
                .filter(turn ->
                        all.contains(turn) && !plan.plays().get(turn.play()).rolls())
                .distinct()
                .toList();
    }

    /**
     * Returns the turns whose member an earlier run has already interrupted, and that the plan interrupts again. Without
     * {@code serial}, other hosts go in between. In a roll, such a turn is simply the first to continue.
     */
    public List<Turn> begun() {
        return begun;
    }

    /** A member that is down now belongs to no cluster of the plan, although an earlier play may start it. */
    private static boolean isInterrupted(PlayPlan play, String host) {
        return play.tasks().stream()
                .flatMap(task -> task.on(host).stream())
                .flatMap(TaskPlan.HostPlan::changingActs)
                .anyMatch(Act::disrupts);
    }

    private static boolean isChanged(PlayPlan play, String host) {
        return play.tasks().stream()
                .filter(task -> task.hook().isEmpty())
                .anyMatch(task -> task.iterations(host).stream().anyMatch(PlannedOutcome::changes));
    }

    /** Returns the turns in their expected order. */
    public List<Turn> all() {
        return List.copyOf(all);
    }

    public int size() {
        return all.size();
    }

    public boolean contains(int play, String host) {
        return all.contains(new Turn(play, host));
    }

    /** Returns the play by whose end this many turns are certain to be over, or else the last play with a turn. */
    public int playOf(int turns) {
        int count = 0;
        for (int play : certain.keySet().stream().sorted().toList()) {
            count += certain.getOrDefault(play, 0);
            if (count >= turns) {
                return play;
            }
        }
        return all.getLast().play();
    }
}
