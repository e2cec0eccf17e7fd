package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.plan.PlannedOutcome;
import dev.rappel.engine.plan.PlayPlan;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the commands whose changes a member may have overwritten before loading them. What a command has written is
 * unknown, so it counts as lost if the leadership moves while it waits for a restart.
 */
final class UnloadedCommands {
    private final RunLog log;
    private final RunPlaybook playbook;
    private final LeaderChanges leaders;

    /** The commands that were waiting for a restart when a handover began. */
    private final Set<Long> endangered = ConcurrentHashMap.newKeySet();

    UnloadedCommands(RunLog log, RunPlaybook playbook, LeaderChanges leaders) {
        this.log = log;
        this.playbook = playbook;
        this.leaders = leaders;
    }

    /**
     * Journals that a host's commands must run again if they are waiting for a restart when the leader hands over.
     *
     * <p>This precedes the handover, because nothing shows afterwards what a command had written. A task that restarts
     * only an outdated member then has nothing to do, so a run that was killed in between would end without the change.
     */
    void beforeHandover(Place place, AffectedMember leader, String host) throws Failure {
        for (int restart : certainRestarts(place, leader, host)) {
            for (Entry command : commandsLoadedBy(place.play(), restart, unloaded(host, leader))) {
                if (command.place().task() < restart && endangered.add(command.id())) {
                    log.emitDurably(new Event.ChangeOverwritten(log.now(), command.id()));
                }
            }
        }
    }

    /** Returns the tasks that are sure to interrupt a host's member, given that its leader hands over at this place. */
    private List<Integer> certainRestarts(Place place, AffectedMember leader, String host) {
        PlayPlan plan = playbook.plan(place.play());
        boolean leads = host.equals(leader.host());
        List<Integer> possible = plan.rewritingPeers(leader.identity()).stream()
                .filter(peer -> peer.host().equals(host))
                .flatMap(peer -> peer.tasks().stream())
                .toList();
        if (leads && possible.isEmpty()) {
            return List.of(place.task()); // The plan has not foreseen this interruption.
        }
        return possible.stream()
                .filter(task -> (leads && task == place.task())
                        || plan.tasks().get(task).iterations(host).stream()
                                .anyMatch(PlannedOutcome.Acts.class::isInstance))
                .toList();
    }

    boolean isEndangered(Entry change) {
        return endangered.contains(change.id());
    }

    /** Returns the commands that this interruption is to load, and that a change of leader has followed. */
    List<LostChange> lostBefore(Place place, AffectedMember member) throws Failure, InterruptedException {
        List<Entry> lost = new ArrayList<>(stillEndangered(member)
                .filter(command -> command.place().isBefore(place))
                .toList());
        for (Entry command : commandsLoadedBy(place.play(), place.task(), unloaded(member.host(), member))) {
            if (leaders.hasHandedOverSince(command, member) || leaders.hasFailedOver(place.play(), member)) {
                lost.add(command);
            }
        }
        return lost.stream().map(command -> possibleLoss(command, member)).toList();
    }

    /** Returns the commands that a handover has followed, although no restart came afterwards to check them. */
    List<LostChange> lostIn(int play, AffectedMember member) {
        // A resumed plan may foresee a new restart, and so make a leader hand over after its command.
        Stream<Entry> ofKilledRun = unloaded(member.host(), member).stream()
                .filter(change -> change.place().play() == play && !log.ledger().isSincePlan(change))
                .filter(change -> change.ranProgram() && !change.onlyRead())
                .filter(command -> leaders.hasHandedOver(member) && leaders.hasHandedOverSince(command, member));
        return Stream.concat(stillEndangered(member), ofKilledRun)
                .map(command -> possibleLoss(command, member))
                .toList();
    }

    private Stream<Entry> stillEndangered(AffectedMember member) {
        FinishedChanges changes = FinishedChanges.on(member.host(), log);
        return changes.all().stream().filter(command -> isEndangered(command) && !changes.hasRepeated(command));
    }

    /**
     * Returns the commands from the first change on that may be the reason for a task's restart. A planned handover
     * precedes all of those.
     */
    private List<Entry> commandsLoadedBy(int play, int restart, List<Entry> unloaded) {
        return unloaded.stream()
                .filter(change -> change.place().play() == play && !change.onlyRead())
                .dropWhile(change -> !playbook.plan(play)
                        .mayRunBecauseOf(restart, change.place().task()))
                .filter(Entry::ranProgram)
                .toList();
    }

    private List<Entry> unloaded(String host, AffectedMember member) {
        return FinishedChanges.on(host, log).unloadedBy(member);
    }

    private static LostChange possibleLoss(Entry command, AffectedMember member) {
        return new LostChange(
                command,
                "the leader has changed since \"%s\" ran on %s, so %s may have overwritten its changes"
                        .formatted(command.place().title(), member.host(), member.service()),
                false);
    }
}
