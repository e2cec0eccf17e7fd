package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.plan.RewritingMember;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.DisruptedMembers;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.state.Attempt;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.text.Failure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the {@link CommandRules} to one attempt at a change, and holds its turn on the serving members of its host.
 *
 * <ul>
 *   <li>Within a run, one member of a cluster has the turn, until its act has ended and the member was seen to serve or
 *       to be stopped. Hosts wait for the turn in place, so hosts without a serving member and retries run alongside.
 *   <li>No turn begins while another member that went down during this task, or during any turn, is not back. The host is
 *       deferred first, so that the host which has stopped the member can run ahead and start it.
 * </ul>
 */
public final class CommandTurn implements AutoCloseable {
    private final RunLog log;
    private final Guards guards;
    private final SurveyedMembers surveys;
    private final Attempt<?, ?> attempt;
    private final BatchQueue queue;
    private final DisruptionMutex.Locks locks;
    private final Place place;
    private final String on;
    private HostSurvey survey = HostSurvey.EMPTY;
    private boolean takesTurns;
    private List<AffectedMember> members = List.of();

    CommandTurn(
            RunLog log,
            Guards guards,
            SurveyedMembers surveys,
            Attempt<?, ?> attempt,
            BatchQueue queue,
            DisruptionMutex.Locks locks) {
        this.log = log;
        this.guards = guards;
        this.surveys = surveys;
        this.attempt = attempt;
        this.queue = queue;
        this.locks = locks;
        this.place = attempt.place();
        this.on = attempt.on();
    }

    /** Surveys the host if a rule applies. Returns the acts with the inferred effects that the guards must allow. */
    List<Act> prepare(List<Act> acts) throws Failure, InterruptedException {
        log.notices().admit(place, guards.restrictionHazards(attempt, acts));
        if (!CommandRules.appliesTo(acts)) {
            return acts;
        }
        List<Act> decided = decide(acts);
        return guards.hasPlayGuard(attempt)
                ? decided.stream().map(CommandTurn::forPlayGuard).toList()
                : decided;
    }

    /** A play's own guard precedes every interruption that a command's text shows, whether or not it hits a member. */
    private static Act forPlayGuard(Act act) {
        Act inferred = CommandRules.withInferredEffects(act);
        return !act.disrupts() && inferred.disrupts() ? inferred : act;
    }

    private List<Act> decide(List<Act> acts) throws Failure, InterruptedException {
        long starts =
                log.changesSincePlan(on).stream().filter(Entry::loadsService).count();
        if (surveys.hasNoMember(place, on, starts) || !guards.needsSurvey(attempt, acts)) {
            return acts;
        }
        if (attempt.isShared()) {
            // During another host's turn on the same delegate, the member could be mistaken for one that is down.
            locks.lock(List.of("commands on", log.machineOf(on)), on);
        }
        if (!surveys.hasNoMember(place, on, starts)) {
            survey = confirmed(guards.survey(attempt));
            requirePlannedMembersKnown();
            surveys.record(place, on, starts, survey);
        }
        if (survey.isEmpty()) {
            return acts;
        }
        CommandRules.Decision decision = guards.decide(attempt, acts, survey);
        log.notices().admit(place, decision.notices());
        takesTurns = decision.takesTurns();
        return withRepairs(decision);
    }

    /** Also declares the inferred effects on members that are down, so that the gate sees whether they come back. */
    private List<Act> withRepairs(CommandRules.Decision decision) throws Failure, InterruptedException {
        List<Act> decided = new ArrayList<>();
        for (int i = 0; i < decision.acts().size(); i++) {
            Act act = decision.acts().get(i);
            Act inferred = decision.inferred().get(i);
            boolean repairs = hasDownMember() && !inferred.equals(act) && guards.isRepair(attempt, inferred);
            decided.add(repairs ? inferred : act);
        }
        return decided;
    }

    /** Whether the host has a member that does not serve, and therefore has no turn. */
    public boolean hasDownMember() {
        return !survey.down().isEmpty();
    }

    /**
     * Surveys again, between the turns of the others, if a member that served during planning seems to be down. Another
     * member's restart can leave it without a leader for a moment, and it must not skip its turn because of that.
     */
    private HostSurvey confirmed(HostSurvey first) throws Failure, InterruptedException {
        List<AffectedMember> others = surveys.seenServing(place).stream()
                .filter(other -> first.down().contains(other.service()) && servedWhenPlanned(other.service()))
                .toList();
        if (others.isEmpty()) {
            return first;
        }
        try (DisruptionMutex.Locks clusters = locks.nested()) {
            clusters.lockClusters(others);
            return guards.survey(attempt);
        }
    }

    private boolean servedWhenPlanned(String service) {
        return attempt.plan().turns().stream()
                .anyMatch(cluster -> cluster.service().equals(service)
                        && cluster.hosts().contains(on)
                        && !cluster.down().contains(on));
    }

    /** A guard's failure stops the command only on a host where the plan has promised turns. */
    private void requirePlannedMembersKnown() throws Failure {
        for (Map.Entry<String, Failure> failure : survey.failures().entrySet()) {
            if (servedWhenPlanned(failure.getKey())) {
                throw failure.getValue();
            }
        }
    }

    /**
     * Waits for the turn. Returns false if the host was queued.
     *
     * @param guarded the members that the acts declare to interrupt, and that need no turn
     * @throws Failure if another member is not back
     */
    boolean take(List<AffectedMember> guarded) throws Failure, InterruptedException {
        members = takesTurns ? survey.servingExcept(guarded) : List.of();
        if (members.isEmpty()) {
            locks.close();
            if (!wasDown()) {
                queue.passTurn(place.host());
            }
            return true;
        }
        // The host holds its machine, which one that is ahead of it may need under another name.
        if (!log.hasSeveralNames(on)) {
            queue.awaitTurn(
                    place.host(),
                    ahead -> log.progress(place, "waiting for " + ahead + ": commands run on one member at a time"));
        }
        locks.lockClusters(members);
        return awaitPeers();
    }

    private boolean awaitPeers() throws Failure, InterruptedException {
        // A host that had run ahead and failed before a kill must get there again first.
        if (log.ledger().hasFailureAhead(place) && !queue.admits(place.host(), members)) {
            return false;
        }
        Map<List<String>, Recorded> latest = latestInterruptions();
        for (Recorded recorded : latest.values()) {
            Interruption interruption = recorded.interruption();
            if ((interruption.undeclared() || log.ledger().isLeftDown(recorded.entry()))
                    && interruption.down()
                    && isPeer(interruption.member())) {
                if (!queue.admits(place.host(), members)) {
                    return false;
                }
                if (log.ledger().isLeftOut(interruption.member().host())) {
                    requireHealthyPeers();
                } else {
                    requireBack(interruption.member(), () -> guards.awaitBack(place, recorded.entry(), interruption));
                }
            }
        }
        // A member that this play has interrupted may be down on purpose, or may have been replaced.
        List<AffectedMember> seen = surveys.seenServing(place).stream()
                .filter(peer -> isPeer(peer.identity()))
                .filter(peer -> Optional.ofNullable(latest.get(key(peer.identity())))
                        .filter(recorded -> recorded.entry().place().play() == place.play()
                                && !recorded.interruption().undeclared())
                        .isEmpty())
                .toList();
        for (AffectedMember peer : seen) {
            requireBack(peer.identity(), () -> guards.awaitBack(place, peer));
        }
        return true;
    }

    /** A member on a host that is left out cannot be awaited, so the guard must find it back or removed. */
    private void requireHealthyPeers() throws Failure, InterruptedException {
        for (AffectedMember member : members) {
            Request request = new Request.ForAct(
                    attempt, 0, RewritingMember.restartOf(member.member().unit()), DisruptedMembers.of(members), false);
            if (guards.canSpare(request, member) instanceof GuardVerdict.Denied denied
                    && denied.reason() == GuardVerdict.Reason.PEERS_UNHEALTHY) {
                throw Failure.of(Failure.Kind.REFUSED, "the command may interrupt " + member.service() + " on " + on)
                        .why(denied.why())
                        .help(denied.help());
            }
        }
    }

    private record Recorded(Entry entry, Interruption interruption) {}

    private Map<List<String>, Recorded> latestInterruptions() {
        Map<List<String>, Recorded> latest = new LinkedHashMap<>();
        for (Entry entry : log.ledger().all()) {
            entry.interruptions().forEach(one -> latest.put(key(one.member()), new Recorded(entry, one)));
        }
        return latest;
    }

    private static List<String> key(Interruption.Member member) {
        return List.of(member.service(), member.host(), member.unit());
    }

    private boolean isPeer(Interruption.Member other) {
        return !other.host().equals(on)
                && members.stream().anyMatch(member -> member.identity().mayShareClusterWith(other));
    }

    private void requireBack(Interruption.Member peer, RunControl.Wait<Boolean, Failure> wait)
            throws Failure, InterruptedException {
        Failure notBack = Failure.of(
                        Failure.Kind.FAILED, peer.service() + " went down on " + peer.host() + " and is not back")
                .help("start " + peer.unit() + " on " + peer.host() + ". If the command interrupts no member, give it"
                        + " `disrupts: none`; to accept an outage, set `allow_outage: true` on the play");
        String consequence =
                "\"" + place.title() + "\" could take down another member on " + on + ", and was not run there";
        boolean back;
        try {
            back = wait.end();
        } catch (Failure failure) {
            throw notBack.why(failure.getMessage() + "; " + consequence);
        }
        if (!back) {
            throw notBack.why(consequence);
        }
    }

    /** Whether the host goes first because its member was down. */
    private boolean wasDown() {
        return attempt.plan().turns().stream()
                .anyMatch(cluster -> cluster.down().contains(place.host()));
    }

    /** The members whose turn it is. */
    public List<AffectedMember> members() {
        return members;
    }

    /** A host whose member is down finishes its whole loop first, unless it retries and may be waiting for the others. */
    @Override
    public void close() {
        locks.close();
        if (!wasDown() || attempt.task().retry().isPresent()) {
            queue.passTurn(place.host());
        }
    }
}
