package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.allowance.Operation;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.HostObserver;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.access.RunHosts;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.RunPlaybook;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the edits that a change of leader has reverted before a member could load them. An edited file is observed
 * again; {@link UnloadedCommands} judges what commands have written.
 */
public final class UnloadedEdits {

    private record EditAndProgram(long edit, long program) {}

    private final RunLog log;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final Guards guards;
    private final LeaderChanges leaders;
    private final UnloadedCommands commands;

    /** The later programs that must not be taken for the reason why an edit is gone. */
    private final Set<EditAndProgram> ruledOut = ConcurrentHashMap.newKeySet();

    /** The edits that were seen to be gone right after a handover, which no later program can explain. */
    private final Set<Long> reverted = ConcurrentHashMap.newKeySet();

    public UnloadedEdits(RunLog log, RunPlaybook playbook, RunHosts hosts, Guards guards) {
        this.log = log;
        this.playbook = playbook;
        this.hosts = hosts;
        this.guards = guards;
        this.leaders = new LeaderChanges(log, playbook, guards);
        this.commands = new UnloadedCommands(log, playbook, leaders);
    }

    /**
     * Performs a handover, and records which edits it has reverted.
     *
     * <p>A file may also lose an edit to a later command, which is not an error. To distinguish the two, the edits are
     * checked right before and right after the handover: one that is intact before and gone afterwards was reverted by
     * the handover.
     */
    void handOver(Place place, AffectedMember leader, RunControl.Action<Failure> handover)
            throws Failure, InterruptedException {
        if (!leader.member().handoverRewritesConfig()) {
            handover.run();
            return;
        }
        Set<String> names = new LinkedHashSet<>(playbook.play(place.play()).hosts());
        names.add(leader.host());
        playbook.plan(place.play()).rewritingPeers(leader.identity()).forEach(peer -> names.add(peer.host()));
        List<Entry> intact = new ArrayList<>();
        for (String host : names) {
            commands.beforeHandover(place, leader, host);
            FinishedChanges finished = FinishedChanges.on(host, log);
            List<Entry> changes = finished.all();
            long lastStart = finished.lastStart(leader);
            for (Entry edit : changes) {
                Optional<Entry> program = lastProgramAfter(edit, changes);
                if (edit.id() > lastStart
                        && !overwritten(edit).isEmpty()
                        && (program.isEmpty()
                                || revertedFile(edit, changes).isEmpty()
                                || leaders.hasFailedOver(place.play(), leader))) {
                    intact.add(edit);
                    program.ifPresent(later -> ruledOut.add(new EditAndProgram(edit.id(), later.id())));
                }
            }
        }
        leaders.beforeHandover(place, leader);
        handover.run();
        for (Entry edit : intact) {
            if (revertedFile(edit, FinishedChanges.on(edit.on(), log).all()).isPresent()) {
                reverted.add(edit.id());
                log.emit(new Event.ChangeOverwritten(log.now(), edit.id()));
            }
        }
    }

    /** See {@link LeaderChanges#afterHandover}. */
    public void afterHandover(Place place, AffectedMember former) throws Failure, InterruptedException {
        leaders.afterHandover(place, former);
    }

    /** Returns the denial for an interruption after which a member would start without an edit. */
    Optional<GuardVerdict> beforeInterruption(Place place, List<AffectedMember> members)
            throws Failure, InterruptedException {
        for (AffectedMember member : members) {
            if (member.member().handoverRewritesConfig()) {
                Optional<String> why = report(Stream.concat(
                                revertedEdits(place.play(), member, edit -> !isAhead(edit, place)).stream(),
                                commands.lostBefore(place, member).stream())
                        .toList());
                if (why.isPresent()) {
                    return Optional.of(new GuardVerdict.Denied(why.get(), help(member), ModuleCall.nothing()));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Fails before a command if a member has lost an edit since another command stopped one of its peers.
     *
     * <p>For example, the first play edits a file everywhere, and the second stops and starts each member with a script.
     * Stopping the leader causes a failover. The end of the play would be too late to check, because the other members
     * have by then been started without the edit, and a resumed run does not repeat their scripts.
     */
    void beforeCommand(Place place, List<AffectedMember> members) throws Failure, InterruptedException {
        if (log.ledger().isHandlingFailure(place.host())) {
            return; // An `always` task cleans up after a failure, whatever has become of the edits.
        }
        for (AffectedMember member : members) {
            if (member.member().handoverRewritesConfig()) {
                long lastStop = leaders.lastStopByCommand(member);
                Optional<String> why = report(
                        revertedEdits(place.play(), member, edit -> edit.id() < lastStop && !isAhead(edit, place)));
                if (why.isPresent()) {
                    throw lostEdit(member, why.get());
                }
            }
        }
    }

    /** Returns a failure for each host on which a handover has reverted an edit that no restart has followed. */
    public Map<String, Failure> afterPlay(int play) throws InterruptedException {
        Map<String, Failure> failures = new LinkedHashMap<>();
        for (String host : playbook.play(play).hosts()) {
            afterPlay(play, host)
                    .ifPresent(failure -> failures.put(host, log.secrets().mask(failure)));
        }
        return failures;
    }

    private Optional<Failure> afterPlay(int play, String host) throws InterruptedException {
        SequencedMap<Interruption.Member, Integer> clusters = leaders.clustersAtRisk(play);
        if (clusters.isEmpty()
                || log.changesOn(host).stream()
                        .allMatch(change -> overwritten(change).isEmpty() && !commands.isEndangered(change))) {
            return Optional.empty();
        }
        // A resumed run passes through plays that had finished. A file of a later play may differ only because the kill
        // has cut off its next edit, so it counts only if a handover was seen to revert it.
        Predicate<Entry> atRisk = edit -> edit.place().play() <= play || reverted.contains(edit.id());
        Set<String> units = new HashSet<>();
        try {
            for (Map.Entry<Interruption.Member, Integer> cluster : clusters.entrySet()) {
                if (!units.add(cluster.getKey().unit())) {
                    continue;
                }
                for (AffectedMember member : guards.findRewriting(
                        Guards.placeOf(play, host), host, cluster.getKey().unit(), cluster.getValue())) {
                    List<LostChange> losses = new ArrayList<>(revertedEdits(play, member, atRisk));
                    losses.addAll(commands.lostIn(play, member));
                    Optional<String> why = report(losses);
                    if (why.isPresent()) {
                        return Optional.of(lostEdit(member, why.get()));
                    }
                }
            }
            return Optional.empty();
        } catch (Failure unknown) {
            return Optional.of(unknown);
        }
    }

    private static Failure lostEdit(AffectedMember member, String why) {
        return Failure.of(Failure.Kind.FAILED, "an edit was reverted on " + member.host())
                .why(why)
                .help(help(member));
    }

    private static String help(AffectedMember member) {
        return "run the playbook again; an edit is safe from a planned handover if the same play then restarts "
                + member.member().unit();
    }

    /** Journals the losses, and describes the first. */
    private Optional<String> report(List<LostChange> losses) {
        losses.forEach(loss ->
                log.emit(new Event.ChangeOverwritten(log.now(), loss.change().id(), loss.suspected())));
        return losses.stream().findFirst().map(LostChange::why);
    }

    /**
     * Whether an earlier run made an edit at a task that this run has yet to reach. That task will observe the file and
     * repair it, and no restart before it is meant to load the edit.
     */
    private boolean isAhead(Entry edit, Place place) {
        return !log.ledger().isSincePlan(edit) && place.isBefore(edit.place());
    }

    private List<LostChange> revertedEdits(int play, AffectedMember member, Predicate<Entry> atRisk)
            throws Failure, InterruptedException {
        FinishedChanges finished = FinishedChanges.on(member.host(), log);
        Set<Long> ids = new HashSet<>(reverted);
        finished.unloadedBy(member).forEach(change -> ids.add(change.id()));
        List<Entry> changes = finished.all().stream()
                .filter(change -> ids.contains(change.id()))
                .toList();
        List<LostChange> losses = new ArrayList<>();
        for (Entry edit : changes) {
            // All changes count here, because the task that has replaced an edit may have been loaded since.
            Optional<String> file = atRisk.test(edit) ? revertedFile(edit, finished.all()) : Optional.empty();
            if (file.isPresent()) {
                judge(play, edit, file.get(), possibleOverwriter(edit, changes), member)
                        .ifPresent(losses::add);
            }
        }
        return losses;
    }

    /** Returns the loss of an edit that is gone, unless a later program, and no change of leader, explains that. */
    private Optional<LostChange> judge(
            int play, Entry edit, String file, Optional<Entry> program, AffectedMember member)
            throws Failure, InterruptedException {
        String lost = "%s on %s has lost the edit of \"%s\""
                .formatted(file, member.host(), edit.place().title());
        String rewrites = member.service() + " rewrites its configuration files when its leader changes";
        if (program.isEmpty()) {
            return Optional.of(new LostChange(edit, lost + "; " + rewrites, false));
        }
        // This run has not watched the leader since an earlier run's edit.
        if (!log.ledger().isSincePlan(edit)) {
            String why = "%s; \"%s\" may have overwritten it, but %s"
                    .formatted(lost, program.get().place().title(), rewrites);
            return Optional.of(new LostChange(edit, why, true));
        }
        return leaders.hasFailedOver(play, member)
                ? Optional.of(new LostChange(edit, lost + "; " + rewrites, false))
                : Optional.empty();
    }

    /** Returns the later program that may be the reason why an edit is gone. */
    private Optional<Entry> possibleOverwriter(Entry edit, List<Entry> changes) {
        if (reverted.contains(edit.id())) {
            return Optional.empty();
        }
        return lastProgramAfter(edit, changes)
                .filter(program -> !ruledOut.contains(new EditAndProgram(edit.id(), program.id())));
    }

    /** Another service counts as a program, because it may rewrite a file of its own when it starts. */
    private static Optional<Entry> lastProgramAfter(Entry edit, List<Entry> changes) {
        return changes.reversed().stream()
                .filter(change -> change.id() > edit.id() && !change.onlyRead())
                .filter(change -> change.ranProgram() || change.loadsService())
                .findFirst();
    }

    private static Set<String> overwritten(Entry change) {
        return change.acts().stream()
                .filter(act -> Operation.of(act) == Operation.OVERWRITE)
                .map(Act::place)
                .collect(Collectors.toSet());
    }

    /** Returns a file that has lost an edit, unless a later task has replaced it. */
    private Optional<String> revertedFile(Entry edit, List<Entry> changes) throws Failure, InterruptedException {
        Set<String> files = overwritten(edit);

        Optional<CallResolution.Ready<?, ?>> call = files.isEmpty() ? Optional.empty() : guards.callOf(edit);
        if (call.isEmpty()) {
            return Optional.empty();
        }
        return HostObserver.stillNeeded(call.get(), edit, () -> hosts.open(edit)).stream()
                .filter(act -> Operation.of(act) == Operation.OVERWRITE)
                .filter(act -> files.contains(act.place()) && !isReplacedByLaterEdit(act, edit, changes))
                .map(Act::subject)
                .findFirst();
    }

    /** Whether a later task has written the file, which is still as that task left it as far as both show content. */
    private boolean isReplacedByLaterEdit(Act needed, Entry edit, List<Entry> changes) {
        return changes.stream()
                .filter(change -> change.id() > edit.id())
                .flatMap(change -> change.acts().stream())
                .filter(act -> act.place().equals(needed.place()) && Operation.of(act) != Operation.CHANGE)
                .reduce((_, later) -> later)
                .filter(last -> needed.difference().isEmpty()
                        || last.difference().isEmpty()
                        || isSameContent(
                                last.difference().get().after(),
                                needed.difference().get().before()))
                .isPresent();
    }

    private boolean isSameContent(Value stored, Value found) {
        Value left = StoredValues.restoreContent(stored, found, log.secrets());
        return StoredValues.isIncomplete(left) || left.equals(found);
    }
}
