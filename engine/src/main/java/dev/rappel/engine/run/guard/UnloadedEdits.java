package dev.rappel.engine.run.guard;

import dev.rappel.engine.event.Event;
import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.StoredValues;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.plan.RewritingMember;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the edits that a change of leader has reverted before a member could load them. An edited file is observed
 * again. What a command has written is unknown, so it counts as reverted if the leadership has moved since.
 */
public final class UnloadedEdits {

    private record Loss(Entry change, String why) {}

    /**
     * A handover that the run has attempted.
     *
     * @param lastChange the ID of the latest change before it
     */
    private record Attempted(Interruption.Member leader, Place place, long lastChange) {}

    private record EditAndProgram(long edit, long program) {}

    private final RunLog log;
    private final RunPlaybook playbook;
    private final RunHosts hosts;
    private final Guards guards;

    // A kill loses nothing of this that is needed, because a resumed run observes its edits again.
    private final List<Attempted> handovers = new CopyOnWriteArrayList<>();

    /** The later programs that must not be taken for the reason why an edit is gone. */
    private final Set<EditAndProgram> ruledOut = ConcurrentHashMap.newKeySet();

    /** The edits that were seen to be gone right after a handover, which no later program can explain. */
    private final Set<Long> reverted = ConcurrentHashMap.newKeySet();

    /** Who led each cluster after this run's latest handover, if that is known. */
    private final Map<AffectedMember.ClusterKey, AffectedMember> successors = new ConcurrentHashMap<>();

    public UnloadedEdits(RunLog log, RunPlaybook playbook, RunHosts hosts, Guards guards) {
        this.log = log;
        this.playbook = playbook;
        this.hosts = hosts;
        this.guards = guards;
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
            List<Entry> changes = finished(host);
            long lastStart = lastStart(changes, leader);
            for (Entry edit : changes) {
                Optional<Entry> program = lastProgramAfter(edit, changes);
                if (edit.id() > lastStart
                        && !overwritten(edit).isEmpty()
                        && (program.isEmpty()
                                || revertedFile(edit, changes).isEmpty()
                                || hasFailedOver(place.play(), leader))) {
                    intact.add(edit);
                    program.ifPresent(later -> ruledOut.add(new EditAndProgram(edit.id(), later.id())));
                }
            }
        }
        long lastChange = log.ledger().all().stream().mapToLong(Entry::id).max().orElse(-1);
        handovers.add(new Attempted(leader.identity(), place, lastChange));
        successors.values().removeIf(leader::mayShareClusterWith);
        handover.run();
        for (Entry edit : intact) {
            if (revertedFile(edit, finished(edit.on())).isPresent()) {
                reverted.add(edit.id());
                log.emit(new Event.ChangeOverwritten(log.now(), edit.id()));
            }
        }
    }

    /** Called after an early handover, so that a later change of leader can be noticed. */
    public void afterHandover(Place place, AffectedMember former) throws Failure, InterruptedException {
        for (RewritingMember peer : playbook.plan(place.play()).rewritingPeers(former.identity())) {
            Optional<AffectedMember> member = guards.find(place, peer);
            if (member.isPresent() && guards.leads(place.play(), member.get())) {
                successors.put(member.get().cluster(), member.get());
                return;
            }
        }
    }

    /** Whether the member that should lead, by the plan or after this run's handover, does not. */
    private boolean hasFailedOver(int play, AffectedMember member) throws Failure, InterruptedException {
        if (handovers.stream().anyMatch(attempt -> attempt.leader().mayShareClusterWith(member.identity()))) {
            Optional<AffectedMember> successor = Optional.ofNullable(successors.get(member.cluster()));
            return successor.isPresent() && !guards.leads(play, successor.get());
        }
        for (RewritingMember peer : playbook.plan(play).rewritingPeers(member.identity())) {
            if (peer.leads()) {
                Optional<AffectedMember> leader = guards.find(Guards.placeOf(play, peer.host()), peer);
                return leader.isEmpty() || !guards.leads(play, leader.get());
            }
        }
        return hasCommandStoppedLeader(play, member);
    }

    /** A play that declares no interruption knows its leader only from the turns of its commands. */
    private boolean hasCommandStoppedLeader(int play, AffectedMember member) {
        return playbook.plan(play).turns().stream()
                .flatMap(cluster -> cluster.leader().stream())
                .flatMap(leader -> log.changesOn(leader).stream())
                .anyMatch(change -> change.place().play() == play && stopsMemberByCommand(change, member));
    }

    /** Returns the denial for an interruption after which a member would start without an edit. */
    Optional<GuardVerdict> beforeInterruption(Place place, List<AffectedMember> members)
            throws Failure, InterruptedException {
        for (AffectedMember member : members) {
            if (member.member().handoverRewritesConfig()) {
                Optional<String> why = report(Stream.concat(
                                revertedEdits(place.play(), member).stream(), uncertainCommands(place, member).stream())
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
                long lastStop = lastStopByCommand(member);
                Optional<String> why = report(revertedEdits(place.play(), member, edit -> edit.id() < lastStop));
                if (why.isPresent()) {
                    throw lostEdit(member, why.get());
                }
            }
        }
    }

    /** Returns the ID of the last command that has left a member of this cluster down, or -1. */
    private long lastStopByCommand(AffectedMember member) {
        return log.ledger().all().stream()
                .filter(change -> stopsMemberByCommand(change, member))
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
    }

    private static boolean stopsMemberByCommand(Entry change, AffectedMember peer) {
        return change.interruptions().stream()
                .anyMatch(down -> down.undeclared() && down.member().mayShareClusterWith(peer.identity()));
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
        SequencedMap<Interruption.Member, Integer> clusters = new LinkedHashMap<>();
        playbook.plan(play)
                .rewritingMembers()
                .forEach(planned ->
                        clusters.put(planned.member(), planned.tasks().getFirst()));
        handovers.stream()
                .filter(attempt -> attempt.place().play() == play)
                .forEach(attempt ->
                        clusters.putIfAbsent(attempt.leader(), attempt.place().task()));
        // A command that stops the leader causes a failover, which the plan cannot foresee.
        for (Entry change : log.ledger().all()) {
            if (change.place().play() == play
                    && change.hasUndeclaredInterruption()
                    && guards.mayRewriteConfig(change)) {
                change.interruptions()
                        .forEach(interruption -> clusters.putIfAbsent(
                                interruption.member(), change.place().task()));
            }
        }
        if (clusters.isEmpty()
                || log.changesOn(host).stream()
                        .allMatch(change -> overwritten(change).isEmpty())) {
            return Optional.empty();
        }
        Set<String> units = new HashSet<>();
        try {
            for (Map.Entry<Interruption.Member, Integer> cluster : clusters.entrySet()) {
                if (!units.add(cluster.getKey().unit())) {
                    continue;
                }
                for (AffectedMember member : guards.findRewriting(
                        Guards.placeOf(play, host), host, cluster.getKey().unit(), cluster.getValue())) {
                    Optional<String> why = report(
                            Stream.concat(revertedEdits(play, member).stream(), commandsOfKilledRun(play, member))
                                    .toList());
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
    private Optional<String> report(List<Loss> losses) {
        losses.forEach(loss ->
                log.emit(new Event.ChangeOverwritten(log.now(), loss.change().id())));
        return losses.stream().findFirst().map(Loss::why);
    }

    private List<Loss> revertedEdits(int play, AffectedMember member) throws Failure, InterruptedException {
        return revertedEdits(play, member, _ -> true);
    }

    private List<Loss> revertedEdits(int play, AffectedMember member, Predicate<Entry> atRisk)
            throws Failure, InterruptedException {
        List<Entry> changes = unloaded(member);
        // The task that has replaced an edit may have been loaded since.
        List<Entry> finished = finished(member.host());
        List<Loss> losses = new ArrayList<>();
        for (Entry edit : changes) {
            Optional<String> file = atRisk.test(edit) ? revertedFile(edit, finished) : Optional.empty();
            if (file.isPresent() && !isReplacedByProgram(play, edit, changes, member)) {
                losses.add(new Loss(
                        edit,
                        "%s on %s has lost the edit of \"%s\"; %s rewrites its configuration files when its leader changes"
                                .formatted(
                                        file.get(), member.host(), edit.place().title(), member.service())));
            }
        }
        return losses;
    }

    /** Whether a later program, and no change of leader, explains a difference. After a kill, that is not known. */
    private boolean isReplacedByProgram(int play, Entry edit, List<Entry> changes, AffectedMember member)
            throws Failure, InterruptedException {
        return log.ledger().isSincePlan(edit)
                && !reverted.contains(edit.id())
                && lastProgramAfter(edit, changes)
                        .filter(program -> !ruledOut.contains(new EditAndProgram(edit.id(), program.id())))
                        .isPresent()
                && !hasFailedOver(play, member);
    }

    /**
     * Returns the commands that a change of leader has followed, from the first change on that may be the reason for
     * this interruption. A planned handover precedes all of those.
     */
    private List<Loss> uncertainCommands(Place place, AffectedMember member) throws Failure, InterruptedException {
        List<Loss> losses = new ArrayList<>();
        List<Entry> sinceReason = unloaded(member).stream()
                .filter(change -> change.place().play() == place.play() && !change.onlyRead())
                .dropWhile(change -> !playbook.plan(place.play())
                        .mayRunBecauseOf(place.task(), change.place().task()))
                .toList();
        for (Entry change : sinceReason) {
            if (change.ranProgram() && (hasHandedOverSince(change, member) || hasFailedOver(place.play(), member))) {
                losses.add(possibleLoss(change, member));
            }
        }
        return losses;
    }

    /** A resumed plan may make a leader hand over after its command, although no restart then follows and checks that. */
    private Stream<Loss> commandsOfKilledRun(int play, AffectedMember member) {
        if (handovers.stream().noneMatch(attempt -> attempt.leader().isSame(member.identity()))) {
            return Stream.empty();
        }
        return unloaded(member).stream()
                .filter(change -> change.place().play() == play && !log.ledger().isSincePlan(change))
                .filter(change -> change.ranProgram() && !change.onlyRead() && hasHandedOverSince(change, member))
                .map(change -> possibleLoss(change, member));
    }

    private static Loss possibleLoss(Entry command, AffectedMember member) {
        return new Loss(
                command,
                "the leader has changed since \"%s\" ran on %s, so %s may have overwritten its changes"
                        .formatted(command.place().title(), member.host(), member.service()));
    }

    private boolean hasHandedOverSince(Entry change, AffectedMember member) {
        return handovers.stream()
                .anyMatch(attempt ->
                        attempt.lastChange() >= change.id() && attempt.leader().mayShareClusterWith(member.identity()));
    }

    private List<Entry> finished(String host) {
        return log.changesOn(host).stream()
                .filter(change -> change.state() == Entry.State.DONE)
                .toList();
    }

    /** Returns the finished changes on a member's host that it has not loaded with a start, oldest first. */
    private List<Entry> unloaded(AffectedMember member) {
        List<Entry> changes = finished(member.host());
        long lastStart = lastStart(changes, member);
        return changes.stream()
                .filter(change ->
                        reverted.contains(change.id()) || (change.id() > lastStart && !change.has(Entry.Mark.OUTDATED)))
                .toList();
    }

    /** Returns the ID of the last of a host's changes that has started its member, which is this one or a peer. */
    private static long lastStart(List<Entry> changes, AffectedMember member) {
        return changes.stream()
                .filter(change -> member.isStartedBy(change)
                        || change.interruptions().stream()
                                .map(Interruption::member)
                                .anyMatch(other -> other.service().equals(member.service())
                                        && other.unit().equals(member.member().unit())))
                .mapToLong(Entry::id)
                .max()
                .orElse(-1);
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
