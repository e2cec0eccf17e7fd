package dev.rappel.engine.run.guard;

import dev.rappel.engine.ledger.Entry;
import dev.rappel.engine.ledger.Interruption;
import dev.rappel.engine.ledger.Place;
import dev.rappel.engine.ledger.TaskOutcome;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.plan.observe.AffectedMember;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.HostSurvey;
import dev.rappel.engine.plan.resolve.CallResolution;
import dev.rappel.engine.run.control.RunControl;
import dev.rappel.engine.run.control.StopRequest;
import dev.rappel.engine.run.state.RunLog;
import dev.rappel.engine.run.state.TaskInputs;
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
    private final RunControl control;
    private final TaskInputs inputs;
    private final RunGuards runGuards;
    private final TaskGuards services;
    private final Place place;
    private final CommandRules rules;
    private final TurnOrder order;
    private final List<DisruptionMutex.Held> locks = new ArrayList<>();
    private HostSurvey survey = HostSurvey.EMPTY;
    private boolean takesTurns;
    private List<AffectedMember> members = List.of();

    public CommandTurn(
            RunLog log,
            RunControl control,
            TaskInputs inputs,
            RunGuards runGuards,
            TaskGuards services,
            CallResolution.Ready<?, ?> ready) {
        this.log = log;
        this.control = control;
        this.inputs = inputs;
        this.runGuards = runGuards;
        this.services = services;
        this.place = services.place();
        this.rules = new CommandRules(services.play().finder(), services.task(), ready.on(), ready.privileges());
        this.order = services.batch().turns();
    }

    /** Surveys the host if a rule applies. Returns the acts with the inferred effects that the guards must allow. */
    public List<Act> prepare(List<Act> acts) throws Failure, InterruptedException {
        if (!CommandRules.appliesTo(acts) || !CommandRules.appliesOn(rules.finder(), rules.on())) {
            return acts;
        }
        long starts = log.ownChangesOn(rules.on()).stream()
                .filter(Entry::loadsService)
                .count();
        if (runGuards.surveys().hasNoMember(place, rules.on(), starts) || !rules.needsSurvey(acts)) {
            return acts;
        }
        return control.stop().interruptibly(() -> {
            if (services.isShared()) {
                // During another host's turn on the same delegate, the member could be mistaken for one that is down.
                lock(List.of("commands on", runGuards.machines().of(rules.on())));
            }
            HostAccess host = services.play().host(place, rules.on(), rules.privileges());
            if (!runGuards.surveys().hasNoMember(place, rules.on(), starts)) {
                survey = confirmed(rules.survey(host), host);
                requirePlannedMembersKnown();
                runGuards.surveys().record(place, rules.on(), starts, survey);
            }
            if (survey.serving().isEmpty()) {
                return acts;
            }
            CommandRules.Decision decision = rules.decide(acts, host, survey);
            takesTurns = decision.takesTurns();
            return decision.acts();
        });
    }

    /**
     * Surveys again, between the turns of the others, if a member that served during planning seems to be down. Another
     * member's restart can leave it without a leader for a moment, and it must not skip its turn because of that.
     */
    private HostSurvey confirmed(HostSurvey first, HostAccess host) throws Failure, InterruptedException {
        List<AffectedMember> others = runGuards.surveys().seenServing(place).stream()
                .filter(other -> first.down().contains(other.service()) && servedWhenPlanned(other.service()))
                .toList();
        if (others.isEmpty()) {
            return first;
        }
        int held = locks.size();
        lockClusters(others);
        HostSurvey second = rules.survey(host);
        while (locks.size() > held) {
            locks.removeLast().close();
        }
        return second;
    }

    private boolean servedWhenPlanned(String service) {
        return services.play().plan().turns().stream()
                .anyMatch(cluster -> cluster.service().equals(service)
                        && cluster.hosts().contains(rules.on())
                        && !cluster.down().contains(rules.on()));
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
    public boolean take(List<AffectedMember> guarded) throws Failure, InterruptedException {
        members = takesTurns ? survey.servingExcept(guarded) : List.of();
        if (members.isEmpty()) {
            unlock();
            if (!order.isDown(place.host())) {
                order.pass(place.host());
            }
            return true;
        }
        return control.stop().interruptibly(() -> {
            // The host holds its machine, which one that is ahead of it may need under another name.
            if (!runGuards.machines().hasSeveralNames(rules.on())) {
                order.await(
                        place.host(),
                        ahead -> report("waiting for " + ahead + ": commands run on one member at a time"));
            }
            lockClusters(members);
            return awaitPeers();
        });
    }

    private boolean awaitPeers() throws Failure, InterruptedException {
        if (precedesRecordedFailure() && !services.batch().requestTurn(place.host(), members)) {
            return false;
        }
        Map<List<String>, Recorded> latest = latestInterruptions();
        for (Recorded recorded : latest.values()) {
            Interruption interruption = recorded.interruption();
            if ((interruption.undeclared() || wasKilled(recorded.entry()))
                    && interruption.down()
                    && isPeer(interruption.member())) {
                if (!services.batch().requestTurn(place.host(), members)) {
                    return false;
                }
                requireBack(
                        interruption.member(),
                        () -> runGuards.change(recorded.entry()).awaitBack(place, interruption));
            }
        }
        // A member that this play has interrupted may be down on purpose, or may have been replaced.
        List<AffectedMember> seen = runGuards.surveys().seenServing(place).stream()
                .filter(peer -> isPeer(peer.identity()))
                .filter(peer -> Optional.ofNullable(latest.get(key(peer.identity())))
                        .filter(recorded -> recorded.entry().place().play() == place.play()
                                && !recorded.interruption().undeclared())
                        .isEmpty())
                .toList();
        for (AffectedMember peer : seen) {
            requireBack(peer.identity(), () -> services.play().awaitBack(place, peer));
        }
        return true;
    }

    /** Whether another host had run ahead and failed when the resumed run was killed. That failure is replayed first. */
    private boolean precedesRecordedFailure() {
        return inputs.calls().ledger().outcomes().stream()
                .filter(outcome -> outcome.failed().isPresent())
                .map(TaskOutcome::place)
                .anyMatch(failed -> failed.play() == place.play()
                        && failed.task() > place.task()
                        && !failed.host().equals(place.host()));
    }

    /** Whether a killed run has left the change's host in the middle of its play, with a member down. */
    private boolean wasKilled(Entry entry) {
        return !log.ledger().isOwn(entry)
                && log.ledger().awaited(entry.place().host()).contains(entry);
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
        return !other.host().equals(rules.on())
                && members.stream().anyMatch(member -> member.identity().mayShareClusterWith(other));
    }

    private void requireBack(Interruption.Member peer, StopRequest.Wait<Boolean, Failure> wait)
            throws Failure, InterruptedException {
        Failure notBack = Failure.of(
                        Failure.Kind.FAILED, peer.service() + " went down on " + peer.host() + " and is not back")
                .help("start " + peer.unit() + " on " + peer.host() + ". If the command interrupts no member, give it"
                        + " `disrupts: none`; to accept an outage, set `allow_outage: true` on the play");
        String consequence =
                "\"" + place.title() + "\" could take down another member on " + rules.on() + ", and was not run there";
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

    /** The members whose turn it is. */
    public List<AffectedMember> members() {
        return members;
    }

    private void lockClusters(List<AffectedMember> some) throws InterruptedException {
        // Sorted, to avoid deadlocks.
        for (String cluster :
                some.stream().map(AffectedMember::lockName).distinct().sorted().toList()) {
            lock(cluster);
        }
    }

    private void lock(Object scope) throws InterruptedException {
        locks.add(runGuards.mutex().acquire(scope, rules.on(), this::report));
    }

    private void unlock() {
        locks.reversed().forEach(DisruptionMutex.Held::close);
        locks.clear();
    }

    private void report(String text) {
        log.progress(place, text);
    }

    /** A host whose member is down finishes its whole loop first, unless it retries and may be waiting for the others. */
    @Override
    public void close() {
        unlock();
        if (!order.isDown(place.host()) || services.task().retry().isPresent()) {
            order.pass(place.host());
        }
    }
}
